import type { SheetRow } from "./read-sheet.rules.ts";

const totalStart = /^t[ổo]ng (?:s[ốo]|c[ộo]ng(?! ty)|htx|h[ợo]p t[áa]c)(?!\p{L})/iu;
const trailingCount = /[:=] ?\d/u;

const kinds = "htx|hợp tác xã|liên hiệp|quỹ tín dụng|nhân dân|quỹ tdnd|qtdnd";
const sectors =
  "(?:phi )?(?:nông|lâm|ngư|diêm|công)(?: nghiệp)?|tiểu thủ|thủy sản|thuỷ sản|giao thông|vận tải|thương mại|dịch vụ|xây dựng|môi trường|du lịch|chăn nuôi|trồng trọt|tín dụng|tổng hợp|khác";
/** Whatever their capitals, "HTX Vận Tải" and "Các HTX Huyện Sa Thầy" name no single unit. */
const category = new RegExp(
  `^(?:(?:các|khối|nhóm|htx huyện) |(?:(?:${kinds}|${sectors}|lĩnh vực|ngành|và)(?:[ ,:&/–-]+|$))+$)`,
  "iu",
);

/** How the list as a whole is written, which shows what is unusual in one row. */
type ListStyle = {
  /** Some rows say more about their unit than its name. */
  readonly hasDetails: boolean;
  /** Most units have a capitalised proper name. In a list that is typed in one case, capitals tell nothing. */
  readonly usesCapitals: boolean;
  readonly startsWithHeading: boolean;
};

type Neighbours = { readonly previous: SheetRow | undefined; readonly next: SheetRow | undefined };

/**
 * Finds the rows that could be a heading or a total as well as a unit. A bare name alone is not enough, because offices
 * list units of which they know nothing more. It must also differ from the other rows.
 */
export function findDoubtfulRows(rows: readonly SheetRow[]): ReadonlySet<SheetRow> {
  const style = detectListStyle(rows);
  const doubtful = rows.filter(
    (row, index) => mayBeTotal(row) || mayBeHeading(row, { previous: rows[index - 1], next: rows[index + 1] }, style),
  );
  return new Set(doubtful);
}

function detectListStyle(rows: readonly SheetRow[]): ListStyle {
  const detailedRows = rows.filter((row) => !isBare(row));
  const hasDetails = detailedRows.length > 0;
  const unitRows = hasDetails ? detailedRows : rows.filter(isNumbered);
  const [first, second] = rows;

  return {
    hasDetails,
    usesCapitals: unitRows.filter(hasProperName).length > unitRows.length / 2,
    startsWithHeading:
      first !== undefined && isBare(first) && isOutsideNumbering(first, { previous: undefined, next: second }),
  };
}

const mayBeTotal = (row: SheetRow): boolean =>
  totalStart.test(row.name) || (isBare(row) && trailingCount.test(row.name));

function mayBeHeading(row: SheetRow, neighbours: Neighbours, style: ListStyle): boolean {
  if (!isBare(row)) return false;

  const isOutside = isOutsideNumbering(row, neighbours);
  const isLikeFirstHeading = style.startsWithHeading && isOutside && neighbours.next !== undefined;
  const lacksProperName = style.usesCapitals && !hasProperName(row);
  if (isLikeFirstHeading) return true;
  if (isNumbered(row)) return isOutside && lacksProperName;

  const namesCategory = style.hasDetails && category.test(row.name);
  return lacksProperName || namesCategory || restartsNumbering(neighbours);
}

/**
 * A row without a number is outside the numbering if its neighbour has one. A numbered row is outside it if the next
 * row starts a list below it, as "1" or "2.1" does after "2".
 */
function isOutsideNumbering(row: SheetRow, { previous, next }: Neighbours): boolean {
  if (!isNumbered(row)) return isNumbered(next ?? previous);
  if (!next || next.groups !== row.groups) return false;

  const firstSubnumber = `${row.serial.replace(/\.$/u, "")}.1`;
  return next.serial === "1" || next.serial.replace(",", ".") === firstSubnumber;
}

const restartsNumbering = ({ previous, next }: Neighbours): boolean =>
  next?.serial === "1" && previous?.groups === next.groups && isNumbered(previous);

/** A bare row has only a name, and perhaps a count beside it, as a heading or a total has. */
const isBare = (row: SheetRow): boolean =>
  [row.id, row.kind, row.province, row.until, row.officers, row.emails, row.bloc].join("") === "" &&
  [row.number, row.place, row.representative, row.phone].every((text) => /^\d{0,4}$/u.test(text));

const isNumbered = (row: SheetRow | undefined): boolean => /^\d/u.test(row?.serial ?? "");

/** "HTX Sâm" and "HTX Số 2" name one unit. "HTX vận tải" and "HTX Vận tải" may name a sector. */
const hasProperName = ({ name }: SheetRow): boolean =>
  /\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}| (?:\p{Lu}\p{Ll}|\d)\S*$/u.test(name);
