import { RuleChange } from "../../../schemas/vote-regulation.ts";
import type { Share } from "../../../schemas/vote-rule.ts";

type InvalidField = "passing" | "percent" | "quorum" | "alliancePlaces" | "cooperativePlaces";

/** The fields of the regulation form that change a rule. */
type RuleChangeForm = Readonly<
  Record<InvalidField | "absent" | "basis" | "rounds" | "ties", string>
>;

type RuleChangeResult = {
  readonly changes: RuleChange;
  readonly invalid: readonly InvalidField[];
};

const unchanged: RuleChangeResult = { changes: {}, invalid: [] };
const changeResult = (changes: RuleChange): RuleChangeResult => ({ changes, invalid: [] });
const invalidResult = (...invalid: InvalidField[]): RuleChangeResult => ({ changes: {}, invalid });

/**
 * Parses what a regulation changes. A form that changes nothing is reported as invalid in the
 * `passing` field.
 */
export const parseRuleChange = (form: RuleChangeForm, maxPlaces: number): RuleChangeResult => {
  const parts = [
    parsePassing(form),
    parseQuorum(form),
    parseChoices(form),
    parsePlaces(form, maxPlaces),
  ];
  const changes = parts.reduce<RuleChange>((all, part) => ({ ...all, ...part.changes }), {});
  const invalid = parts.flatMap((part) => part.invalid);
  return invalid.length === 0 && Object.keys(changes).length === 0
    ? invalidResult("passing")
    : { changes, invalid };
};

const parsePassing = ({ passing, percent }: RuleChangeForm): RuleChangeResult => {
  if (passing === "majority") return changeResult({ passing });
  if (passing !== "percent") return unchanged;
  const share = parseShare(percent);
  if (!share) return invalidResult("percent");
  return changeResult(
    share.of === 100 ? { passing: { percent: share.parts } } : { passingShare: share },
  );
};

const parseQuorum = (form: RuleChangeForm): RuleChangeResult => {
  if (form.quorum.trim() === "") return unchanged;
  const quorum = parseShare(form.quorum);
  return quorum ? changeResult({ quorum }) : invalidResult("quorum");
};

const parseChoices = (form: RuleChangeForm): RuleChangeResult => {
  const { shape } = RuleChange;
  const absent = shape.absent.safeParse(form.absent).data;
  const basis = shape.basis.safeParse(form.basis).data;
  const ties = shape.ties.safeParse(form.ties).data;
  const rounds = shape.rounds.safeParse(Number(form.rounds)).data;
  return changeResult({
    ...(absent && { absent }),
    ...(basis && { basis }),
    ...(ties && { ties }),
    ...(rounds !== undefined && { rounds }),
  });
};

const parsePlaces = (form: RuleChangeForm, maxPlaces: number): RuleChangeResult => {
  const fields = ["alliancePlaces", "cooperativePlaces"] as const;
  if (fields.every((field) => form[field].trim() === "")) return unchanged;
  const unreadable = fields.filter((field) => !/^\d{1,2}$/u.test(form[field].trim()));
  if (unreadable.length > 0) return invalidResult(...unreadable);
  const alliance = Number(form.alliancePlaces);
  const cooperative = Number(form.cooperativePlaces);
  return alliance + cooperative > maxPlaces
    ? invalidResult(...fields)
    : changeResult({ placesByKind: { alliance, cooperative } });
};

/** Parses `2/3`, `75%` or `75`. The share must be above zero and at most the whole. */
const parseShare = (text: string): Share | undefined => {
  const [, parts, of = "100"] = /^(\d{1,3})\s*(?:%|\/\s*(\d{1,2}))?$/u.exec(text.trim()) ?? [];
  const share = {
    parts: Number(parts),
    of: Number(of),
  };
  return share.parts >= 1 && share.parts <= share.of ? share : undefined;
};
