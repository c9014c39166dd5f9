import type { SheetRow } from "./read-sheet.rules.ts";

const totalStart = /^t[ổo]ng (?:s[ốo]|c[ộo]ng(?! ty)|htx|h[ợo]p t[áa]c)(?!\p{L})/iu;
const trailingCount = /[:=] ?\d/u;

/** "HTX Sâm" and "HTX Số 2" name one unit. "HTX vận tải" and "HTX Vận tải" may name a sector. */
const hasProperName = ({ name }: SheetRow): boolean =>
  /\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}| (?:\p{Lu}\p{Ll}|\d)\S*$/u.test(name);

const kinds = "htx|hợp tác xã|liên hiệp|quỹ tín dụng|nhân dân|quỹ tdnd|qtdnd";
const sectors =
  "(?:phi )?(?:nông|lâm|ngư|diêm|công)(?: nghiệp)?|tiểu thủ|thủy sản|thuỷ sản|giao thông|vận tải|thương mại|dịch vụ|xây dựng|môi trường|du lịch|chăn nuôi|trồng trọt|tín dụng|tổng hợp|khác";
/** Whatever their capitals, "HTX Vận Tải" and "Các HTX Huyện Sa Thầy" name no single unit. */
const category = new RegExp(
  `^(?:(?:các|khối|nhóm|htx huyện) |(?:(?:${kinds}|${sectors}|lĩnh vực|ngành|và)(?:[ ,:&/–-]+|$))+$)`,
  "iu",
);

/** A heading or a total may have a count beside it. */
const isBare = (row: SheetRow): boolean =>
  [row.id, row.kind, row.province, row.until, row.officers, row.emails, row.bloc].join("") === "" &&
  [row.number, row.place, row.representative, row.phone].every((text) => /^\d{0,4}$/u.test(text));

const isNumbered = (row: SheetRow | undefined): boolean => /^\d/u.test(row?.serial ?? "");

/** A row is outside the numbering if it has no number, or if the next row starts to count below it. */
function leavesNumbering(row: SheetRow, neighbour: SheetRow | undefined, next: SheetRow | undefined): boolean {
  if (!isNumbered(row)) return isNumbered(neighbour);
  if (!next || next.groups !== row.groups) return false;
  return next.serial === "1" || next.serial.replace(",", ".") === `${row.serial.replace(/\.$/u, "")}.1`;
}

/**
 * Finds the rows that could be a heading or a total as well as a unit. A bare name alone is no ground, because offices
 * list units of which they know nothing more. It must also differ from the other rows.
 */
export function findDoubtfulRows(rows: readonly SheetRow[]): ReadonlySet<SheetRow> {
  const fullRows = rows.filter((row) => !isBare(row));
  // Capitals tell nothing in a list that is typed in one case.
  const models = fullRows.length > 0 ? fullRows : rows.filter(isNumbered);
  const usesCapitals = models.filter(hasProperName).length > models.length / 2;
  const startsWithHeading = rows[0] !== undefined && isBare(rows[0]) && leavesNumbering(rows[0], rows[1], rows[1]);
  return new Set(
    rows.filter((row, index) => {
      if (totalStart.test(row.name)) return true;
      if (!isBare(row)) return false;
      const [previous, next] = [rows[index - 1], rows[index + 1]];
      const isOutside = leavesNumbering(row, next ?? previous, next);
      return (
        trailingCount.test(row.name) ||
        (usesCapitals && !hasProperName(row) && (isOutside || !isNumbered(row))) ||
        (fullRows.length > 0 && !isNumbered(row) && category.test(row.name)) ||
        (!isNumbered(row) && next?.serial === "1" && previous?.groups === next.groups && isNumbered(previous)) ||
        (startsWithHeading && isOutside && next !== undefined)
      );
    }),
  );
}
