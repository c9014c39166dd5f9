import { readNominees } from "../../infra/local/demo/nominees.ts";

/** Who nominates for a cooperative of the demonstration. */
export const officerOf = (nominee: string): string => {
  const found = readNominees().find(({ id }) => id === nominee);
  if (!found) throw new Error(`no nominee ${nominee}`);
  return found.contact.email;
};

/** A cooperative that is not on record, and who asks for it. */
export const asking = {
  unit: "Hợp tác xã Cà phê Ia Dêr",
  registrationNumber: "5901 234 567",
  province: "Gia Lai",
  place: "xã Ia Dêr, huyện Ia Grai",
  name: "Rơ Mah H’Bông",
  position: "Giám đốc",
  phone: "0912 345 678",
  email: "hbong@iader.example",
};
