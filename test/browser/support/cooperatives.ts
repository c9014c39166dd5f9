import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";

/** Returns the email address of a demo cooperative's officer. */
export const officerOf = (nominee: string): string => {
  const found = readDemoNominees().find(({ id }) => id === nominee);
  if (!found) throw new Error(`no nominee ${nominee}`);
  return found.contact.email;
};

/** Form input of an unregistered cooperative that applies for registration. */
export const registrationApplicant = {
  unit: "Hợp tác xã Cà phê Ia Dêr",
  registrationNumber: "5901 234 567",
  province: "Gia Lai",
  place: "xã Ia Dêr, huyện Ia Grai",
  name: "Rơ Mah H’Bông",
  position: "Giám đốc",
  phone: "0912 345 678",
  email: "hbong@iader.example",
};
