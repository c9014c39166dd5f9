import { catalogue } from "./catalogue.ts";

type Spellings = readonly [string, string];

/** Messages of number fields. */
export const numberWords = catalogue({
  vi: {
    understood: (figure: string) => `Được hiểu là ${figure}`,
    comma: (typed: string, [thousands, decimal]: Spellings) =>
      `“${typed}” có thể hiểu theo hai cách. Nếu dấu phẩy ngăn hàng nghìn, ghi “${thousands}”; nếu là số thập phân, ghi “${decimal}”`,
    unit: (typed: string, [own, dong]: Spellings) =>
      `“${typed}” có thể hiểu theo hai cách. Ghi kèm đơn vị: “${dong}” hoặc “${own}”`,
  },
  en: {
    understood: (figure: string) => `Understood as ${figure}`,
    comma: (typed: string, [thousands, decimal]: Spellings) =>
      `“${typed}” can mean two things. If the comma separates thousands, type “${thousands}”; if it marks decimals, type “${decimal}”`,
    unit: (typed: string, [own, dong]: Spellings) =>
      `“${typed}” can mean two things. Add the unit: “${dong}” or “${own}”`,
  },
});
