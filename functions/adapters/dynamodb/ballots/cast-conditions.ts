import type { ProxyCast } from "#schemas/ballots/ballot-box.ts";

/** Builds the condition on the box: written opinions are cast after closing, all other ballots before. */
export function buildBoxCondition(castFor: ProxyCast | undefined, now: string) {
  const ExpressionAttributeNames = { "#cast": "cast", "#state": "state" };
  return castFor?.by === "written"
    ? {
        ConditionExpression: "#state = :closed",
        ExpressionAttributeNames,
        ExpressionAttributeValues: { ":one": 1, ":closed": "closed" },
      }
    : {
        ConditionExpression: "#state = :open AND closesAt > :now",
        ExpressionAttributeNames,
        ExpressionAttributeValues: { ":one": 1, ":open": "open", ":now": now },
      };
}

/** Builds the condition on the mandate: if there is one, only its deputy may cast; otherwise no deputy may. */
export const buildMandateCondition = (castFor: ProxyCast | undefined) =>
  castFor?.by === "deputy"
    ? {
        ConditionExpression: "deputyId = :deputy",
        ExpressionAttributeValues: { ":deputy": castFor.deputyId },
      }
    : { ConditionExpression: "attribute_not_exists(PK)" };
