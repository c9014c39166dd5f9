// @module-tag long

import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { ListExecutionsCommand } from "@aws-sdk/client-sfn";
import { expect, it, onTestFinished } from "vitest";
import { machineArn } from "#infra/local/host/local-config.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { startStatesProcess } from "#test/support/states-process.ts";
import { createSubmittedNomination } from "./support/create-nomination.ts";
import { postForm, waitForReviewUrl } from "./support/http-helpers.ts";
import { indexLagEnv, startSeasonHost } from "./support/season-host.ts";

/** The engine must know the host's address, and the host the engine's. */
async function findFreePort(): Promise<number> {
  await using server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

it("runs a nomination to its end on the engine at AWS_ENDPOINT_URL_SFN", async () => {
  const port = await findFreePort();
  const engine = await startStatesProcess(":memory:", `http://127.0.0.1:${port}`);
  onTestFinished(engine.kill);
  const env = { ...indexLagEnv, AWS_ENDPOINT_URL_SFN: engine.url };
  await using host = await startSeasonHost({ port, env });

  const { name } = await createSubmittedNomination(host, {});
  const review = async (address: string, fields: Record<string, string>) =>
    (await postForm(await waitForReviewUrl(host.url, address, name), fields)).status;
  expect(await review(demoUsers.reviewerIn["Gia Lai"], { answer: "approve" })).toBe(303);
  expect(await review(demoUsers.desk, { answer: "reject", reason: "Chưa đủ thành tích." })).toBe(303);

  const list = new ListExecutionsCommand({ stateMachineArn: machineArn("nomination") });
  await expect.poll(() => engine.sfn.send(list)).toMatchObject({ executions: [{ status: "SUCCEEDED" }] });
});
