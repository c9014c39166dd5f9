import { normaliseUnitName } from "../../values/normalise-text.ts";

/** How offices write each kind of unit, besides its key. These mean the kind anywhere in a text. */
export const unitKinds = {
  htx: ["hợp tác xã"],
  lhhtx: ["liên hiệp hợp tác xã", "liên hiệp các hợp tác xã", "liên hiệp htx", "liên hiệp các htx", "lh htx"],
  lmhtx: ["liên minh hợp tác xã", "liên minh các hợp tác xã", "liên minh htx", "liên minh", "lm htx"],
  qtdnd: ["quỹ tín dụng nhân dân", "quỹ tín dụng nd", "quỹ tín dụng", "quỹ tdnd", "quỹ td", "qtd nd", "qtd"],
  tht: ["tổ hợp tác"],
};

/** These are too uncertain to shorten a printed line by, as in `Cán bộ ngân quỹ` and `Hội Liên hiệp Phụ nữ`. */
const looseKinds = { lhhtx: ["liên hiệp"], qtdnd: ["quỹ"], cty: ["công ty"] };

const openings = [unitKinds, looseKinds]
  .flatMap((kinds) => Object.entries(kinds))
  .map(([kind, spellings]) => ({
    kind,
    pattern: new RegExp(`^(?:${[kind, ...spellings].map(normaliseUnitName).join("|")})\\b`, "u"),
  }));

/** Finds the kind of unit with which a name begins, with or without accents. `HTXNN` begins with `HTX`. */
export function findUnitKind(name: string): string | undefined {
  const text = normaliseUnitName(name).replace(/^htx/u, "htx ");
  return openings.find(({ pattern }) => pattern.test(text))?.kind;
}
