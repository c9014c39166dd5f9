/**
 * The product shows an office's own texts as they were entered, so the demonstration's seasons and scoring criteria are
 * Vietnamese in both languages. `$1` stands for the year.
 */
const translations: readonly (readonly [vietnamese: RegExp, english: string])[] = [
  [/Cờ thi đua năm (\d{4}) \(tham quan\)/u, "Season: Emulation Flag $1 (tour)"],
  [/Xét tặng Cờ thi đua năm (\d{4})/u, "Season: Emulation Flags of $1"],
  [/Xét tặng Bằng khen, Kỷ niệm chương năm (\d{4})/u, "Season: certificates of merit and medals of $1"],
  [/Khen thưởng đột xuất năm (\d{4})/u, "Season: awards for exceptional deeds in $1"],
  [/Khen thưởng chuyên đề xây dựng nông thôn mới năm (\d{4})/u, "Season: awards for rural development in $1"],
  [/Tăng doanh thu/u, "Growth of revenue, in % over the last year"],
  [/Phát triển thành viên/u, "New members"],
  [/Thu nhập bình quân của người lao động/u, "Workers’ average income, in million đồng a month"],
  [/Hoàn thành nghĩa vụ thuế, bảo hiểm/u, "Taxes and insurance paid, in %"],
  [/Bán hàng qua sàn thương mại điện tử/u, "Products sold on online marketplaces"],
  [/Báo cáo thi đua đúng hạn/u, "Emulation reports sent on time"],
];

export type Translation = { readonly vietnamese: string; readonly english: string };

/** Returns the sample texts that a page shows, each with its English. */
export function translateSamples(html: string): Translation[] {
  return translations.flatMap(([pattern, english]) => {
    const vietnamese = pattern.exec(html)?.[0];
    return vietnamese === undefined ? [] : { vietnamese, english: vietnamese.replace(pattern, english) };
  });
}
