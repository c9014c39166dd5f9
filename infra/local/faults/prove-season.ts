import * as z from "zod";
import { VerifyRecordOutput } from "../../../schemas/verification.ts";
import { awsCall } from "../aws-call.ts";
import { readNominees } from "../demo/nominees.ts";
import type { Host } from "../host.ts";
import { product } from "../product.ts";

const Text = z.object({ S: z.string() });

/** What is looked at in an item of the work table, as the database answers it. */
const Item = z.object({
  PK: Text,
  SK: Text,
  id: Text.optional(),
  state: Text.optional(),
  duePK: Text.optional(),
  ending: Text.optional(),
  kind: Text.optional(),
  /** Other items name theirs in one word. */
  nominee: z
    .object({ M: z.object({ name: Text }) })
    .optional()
    .catch(undefined),
});
type Item = z.infer<typeof Item>;

/**
 * Whatever is not as it should be after the flag season of Tây Nguyên was played to its end, each in a
 * sentence: something lost, something twice, something that stands still, a record that does not fit.
 */
export const faultsOf = async (host: Host): Promise<string[]> => {
  const items = await itemsOf(host);
  const of = (kind: string) => items.filter(({ PK, SK }) => PK.S.startsWith(kind) && SK.S === kind);
  const nominations = of("NOMINATION");
  const honoured = nominations.filter(({ ending }) => ending?.S === "decided").map(nameOf);
  const chosen = readNominees()
    .filter(({ standing }) => standing === "put-forward")
    .map(({ name }) => name);
  const running = host.executions().filter(({ status }) => status === "RUNNING");
  const unproved = await Promise.all(
    ["1/2022", "seats", ...[...nominations, ...of("SESSION")].map(({ id }) => id?.S ?? "")].map(
      async (asked) => {
        const proof = VerifyRecordOutput.parse(await host.invoke("VerifyRecord", { asked }));
        if (proof.outcome === "fits") return [];
        const wrong = proof.outcome === "differs" ? proof.checks : [];
        const said = wrong.flatMap(({ differences }) => differences).join("; ");
        return [`the proof of ${asked} says: ${said === "" ? proof.outcome : said}`];
      },
    ),
  );
  return [
    ...differ("nominations", nominations.length, readNominees().length),
    ...differ("decisions", of("DECISION").length, 1),
    ...differ("numbers given", of("ISSUED").length, 1),
    ...differ("honoured", honoured.sort().join(", "), chosen.sort().join(", ")),
    ...nominations.flatMap(({ PK }) => twiceIn(items.filter((item) => item.PK.S === PK.S))),
    ...[...nominations, ...of("SESSION"), ...of("DECISION")]
      .filter(({ state }) => !["closed", "announced", "published"].includes(state?.S ?? ""))
      .map(({ PK, state }) => `${PK.S} stands still: ${state?.S ?? ""}`),
    ...of("MAIL")
      // What only tells something waits for the next morning.
      .filter(({ state, duePK }) => state?.S === "pending" && duePK?.S !== "NEWS")
      .map(({ PK }) => `${PK.S} never left`),
    ...running.map(({ name }) => `the workflow ${name} still runs`),
    ...unproved.flat(),
  ];
};

/** What happens to a nomination of this season once, whatever is tried again. */
const once = ["drafted", "submitted", "resubmitted", "decided", "not-chosen", "closed"];

const twiceIn = (items: readonly Item[]): string[] =>
  once
    .filter((kind) => items.filter((item) => item.kind?.S === kind).length > 1)
    .map((kind) => `${items[0]?.PK.S ?? ""} was ${kind} twice`);

const nameOf = ({ nominee }: Item): string => nominee?.M.name.S ?? "";

const differ = (what: string, found: string | number, wanted: string | number): string[] =>
  found === wanted ? [] : [`${what}: ${found}, and it should be ${wanted}`];

const itemsOf = async ({ endpoints, access }: Host): Promise<Item[]> => {
  const service = { url: endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" };
  const call = awsCall(service, access);
  const items: Item[] = [];
  let next: unknown;
  do {
    const page = await call("Scan", {
      TableName: product.tables.work,
      ConsistentRead: true,
      ...(next !== undefined && { ExclusiveStartKey: next }),
    });
    items.push(...z.array(Item).parse(page["Items"]));
    next = page["LastEvaluatedKey"];
  } while (next !== undefined);
  return items;
};
