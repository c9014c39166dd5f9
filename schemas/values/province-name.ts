/** Centrally governed cities (`thành phố`). Every other province is a `tỉnh`. */
const centralCities = ["Hà Nội", "Hồ Chí Minh", "Hải Phòng", "Đà Nẵng", "Cần Thơ", "Huế"];

/** The registry writes `TP. Hồ Chí Minh`, and every other province without its kind. */
export const stripCityPrefix = (province: string): string => province.replace(/^TP\.\s*/u, "");

/** Formats `tỉnh Kon Tum` or `thành phố Hồ Chí Minh`. */
export function formatProvince(province: string): string {
  const name = stripCityPrefix(province);
  return `${centralCities.includes(name) ? "thành phố" : "tỉnh"} ${name}`;
}
