import { RuleChange } from "../../../schemas/vote-regulation.ts";
import type { Share } from "../../../schemas/vote-rule.ts";

type InvalidField = "passing" | "percent" | "quorum" | "alliancePlaces" | "cooperativePlaces";

/** The fields of the regulation form that change a rule. */
type RuleChangeForm = Readonly<
  Record<InvalidField | "absent" | "basis" | "rounds" | "ties", string>
>;

type Parsed = {
  readonly changes: RuleChange;
  readonly invalid: readonly InvalidField[];
};

const unchanged: Parsed = { changes: {}, invalid: [] };
const changed = (changes: RuleChange): Parsed => ({ changes, invalid: [] });
const refused = (...invalid: InvalidField[]): Parsed => ({ changes: {}, invalid });

/** Parses what a regulation changes. A form that changes nothing is invalid at `passing`. */
export const readRuleChange = (form: RuleChangeForm, maxPlaces: number): Parsed => {
  const parts = [
    readPassing(form),
    readQuorum(form),
    readChoices(form),
    readPlaces(form, maxPlaces),
  ];
  const changes = parts.reduce<RuleChange>((all, part) => ({ ...all, ...part.changes }), {});
  const invalid = parts.flatMap((part) => part.invalid);
  return invalid.length === 0 && Object.keys(changes).length === 0
    ? refused("passing")
    : { changes, invalid };
};

const readPassing = ({ passing, percent }: RuleChangeForm): Parsed => {
  if (passing === "majority") return changed({ passing });
  if (passing !== "percent") return unchanged;
  const share = parseShare(percent);
  if (!share) return refused("percent");
  return changed(
    share.of === 100 ? { passing: { percent: share.parts } } : { passingShare: share },
  );
};

const readQuorum = (form: RuleChangeForm): Parsed => {
  if (form.quorum.trim() === "") return unchanged;
  const quorum = parseShare(form.quorum);
  return quorum ? changed({ quorum }) : refused("quorum");
};

const readChoices = (form: RuleChangeForm): Parsed => {
  const { shape } = RuleChange;
  const absent = shape.absent.safeParse(form.absent).data;
  const basis = shape.basis.safeParse(form.basis).data;
  const ties = shape.ties.safeParse(form.ties).data;
  const rounds = shape.rounds.safeParse(Number(form.rounds)).data;
  return changed({
    ...(absent && { absent }),
    ...(basis && { basis }),
    ...(ties && { ties }),
    ...(rounds !== undefined && { rounds }),
  });
};

const readPlaces = (form: RuleChangeForm, maxPlaces: number): Parsed => {
  const fields = ["alliancePlaces", "cooperativePlaces"] as const;
  if (fields.every((field) => form[field].trim() === "")) return unchanged;
  const unreadable = fields.filter((field) => !/^\d{1,2}$/u.test(form[field].trim()));
  if (unreadable.length > 0) return refused(...unreadable);
  const alliance = Number(form.alliancePlaces);
  const cooperative = Number(form.cooperativePlaces);
  return alliance + cooperative > maxPlaces
    ? refused(...fields)
    : changed({ placesByKind: { alliance, cooperative } });
};

/** `2/3`, `75%` or `75`, above zero and at most the whole. */
const parseShare = (text: string): Share | undefined => {
  const [, parts, of = "100"] = /^(\d{1,3})\s*(?:%|\/\s*(\d{1,2}))?$/u.exec(text.trim()) ?? [];
  const share = {
    parts: Number(parts),
    of: Number(of),
  };
  return share.parts >= 1 && share.parts <= share.of ? share : undefined;
};
