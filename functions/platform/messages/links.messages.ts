import { defineMessages } from "./catalogue.ts";

/** Labels of links that the pages of several subjects show. */
export const linkMessages = defineMessages({
  vi: { earlierAwards: "Khen thưởng trước đây: khai báo và xác nhận", unitRegister: "Xem sổ khen thưởng của đơn vị" },
  en: { earlierAwards: "Earlier awards: enter and confirm", unitRegister: "See the unit’s register of awards" },
});
