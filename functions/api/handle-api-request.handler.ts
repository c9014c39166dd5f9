import * as providers from "#functions/adapters/providers.ts";
import { once } from "#functions/platform/request-cache.ts";
import { cookiePrefix } from "#functions/platform/setting.ts";
import { describeApi } from "./describe-api.ts";
import { draftOperations } from "./drafts/draft-operations.ts";
import { listAwards } from "./list-awards.ts";
import { listDecisions } from "./list-decisions.ts";
import { listNominations } from "./list-nominations.ts";
import { listSeasons } from "./list-seasons.ts";
import { listSessions } from "./list-sessions.ts";
import type { Operation } from "./operation.ts";
import { apiHandler } from "./serve-operations.ts";
import { showDecision } from "./show-decision.ts";
import { showNomination } from "./show-nomination.ts";
import { showSession } from "./show-session.ts";

/** The operations that only read. To add one, create its file, list it here and give it an example. */
const operations = once(() => {
  const deps = {
    archive: providers.archive.get(),
    ballotBoxes: providers.ballotBoxes.get(),
    clock: providers.clock.get(),
    decisions: providers.decisions.get(),
    hasher: providers.hasher.get(),
    mailRecords: providers.mailRecords.get(),
    mock: providers.mode.get() === "mock",
    nominations: providers.nominations.get(),
    peopleLists: providers.peopleLists.get(),
    extractDecisionData: providers.extractDecisionData.get(),
    readSignature: providers.readSignature.get(),
    receipts: providers.receipts.get(),
    registry: providers.registry.get(),
    sessions: providers.sessions.get(),
    signingKey: providers.signingKey.get(),
    stalls: providers.stalls.get(),
  };
  const all: readonly Operation[] = [
    describeApi({ operations: () => [...all, ...Object.values(draftOperations)], cookie: `${cookiePrefix()}session` }),
    listAwards(deps),
    listDecisions(deps),
    showDecision(deps),
    listNominations(deps),
    showNomination(deps),
    listSessions(deps),
    showSession(deps),
    listSeasons(deps),
  ];
  return all;
});

export const handler = apiHandler("handle-api-request", operations);
