// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { agreeTo } from "../vote-fixture.ts";
import { createOpinionFixture } from "./opinion-fixture.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

it("gives a bloc's second reading to the desk, not to the first reader's stand-in", async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5), { leader: "lm-kon-tum" })] });
  const opinions = createOpinionFixture(deps as never);
  const term = { seat: "reviewer@lm-kon-tum", from: "10/10/2022", until: "20/10/2022" };
  const person = { name: "A Thay", email: "thay@mau.example" };
  await nameStandIn(deps, deps.request("lan", "/stand-in", { ...term, ...person }));
  const standIn = (await deps.registry.findPersonByEmail(person.email))!;
  await deps.nominate(1);
  await deps.openVote("lan", [1]);
  await opinions.uploadScan("can-bo-2", "y-kien.pdf");
  const read = async (who: string) => (await opinions.submitReading(who, "can-bo-2", agreeTo(1))).status;

  expect(await read("lan")).toBe(303);
  await expect(read(standIn.id)).rejects.toThrow(NotFound);
  const asked = deps.mails.filter(({ kind }) => kind === "opinion-to-compare");
  expect(asked.map(({ to }) => to.personId)).toEqual(["desk"]);
  expect(await read("desk")).toBe(303);
  expect(await deps.ballotBoxes.findOpinion(deps.sessionId, 1, "can-bo-2")).toHaveProperty("ready");
});

it("asks the present leader to read again when the first reader has left", async () => {
  const seats = [["officer", "mau-1", "moi", "2022-01-01"]] as const;
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5))], seats });
  const opinions = createOpinionFixture(deps as never);
  await deps.nominate(3);
  await deps.openVote("can-bo-1", [3]);
  await opinions.uploadScan("can-bo-2", "y-kien.pdf");
  await opinions.submitReading("can-bo-1", "can-bo-2", agreeTo(3));
  const roles = [{ ...deps.viewer("can-bo-1").seats[0], until: "2022-10-09" }];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));

  await opinions.submitReading("lan", "can-bo-2", { [`choice-${anId("n", 3)}`]: "disagree" });
  const asked = deps.mails.filter(({ id }) => id.startsWith("opinion-differs"));
  expect(asked.map(({ to }) => to.personId)).toEqual(["moi"]);
});

it("tells a member who has left of their opinion, without a link that no longer opens", async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5))] });
  const opinions = createOpinionFixture(deps as never);
  await deps.nominate(3);
  await deps.openVote("can-bo-1", [3]);
  const roles = [{ ...deps.viewer("can-bo-2").seats[0], until: "2022-10-09" }];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await opinions.uploadScan("can-bo-2", "y-kien.pdf");
  await opinions.submitReading("can-bo-1", "can-bo-2", agreeTo(3));
  const { text } = deps.mails.find(({ kind }) => kind === "opinion-entered")!;
  expect(text).not.toMatch(/\/(sessions|ballot)\//);
});
