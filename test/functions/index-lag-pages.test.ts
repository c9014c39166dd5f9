// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { draftDecision } from "#functions/decisions/draft/draft-decision.handler.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { editBloc } from "#functions/registry/blocs/edit-bloc.handler.ts";
import { showBlocs } from "#functions/registry/blocs/show-blocs.handler.ts";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { openSeason } from "#functions/seasons/open-season.handler.ts";
import { httpHandler } from "#functions/serving/http/http-handler.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { anHttpEvent, lambdaContext } from "#test/functions/platform/an-http-event.ts";
import { aReviewRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { blocFixture, unitName } from "#test/support/bloc-fixture.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";

async function open<Deps extends StoredFixture>(starting: Promise<Deps>): Promise<Deps> {
  const deps = await starting;
  onTestFinished(deps.close);
  return deps;
}

/** Makes the indexes lag, and returns a visitor who runs use cases as routes and keeps cookies. */
async function visitWithLag(deps: StoredFixture) {
  await deps.holdIndexes();
  let cookies: string[] = [];
  return async (method: "GET" | "POST", run: () => Promise<Reply>) => {
    const route = httpHandler({ name: "route", remembersWrites: true, run });
    const response = await route(anHttpEvent(method, "/", { cookies }), lambdaContext);
    expect(response.statusCode).toBe(method === "POST" ? 303 : 200);
    if (response.cookies?.length) cookies = response.cookies.map((one) => one.split(";")[0]!);
    return response;
  };
}

/** Returns the page that a form's sender gets next. */
async function showAfter(
  deps: StoredFixture,
  send: () => Promise<Reply>,
  show: () => Promise<Reply>,
): Promise<string | undefined> {
  const visit = await visitWithLag(deps);
  await visit("POST", send);
  return (await visit("GET", show)).body;
}

const get = (who: string, query = "") => aSignedInRequest(signedInAs(who), { query: new URLSearchParams(query) });
const post = (who: string, fields: string | URLSearchParams, params = {}) =>
  aSignedInRequest(signedInAs(who), { method: "POST", params, form: new URLSearchParams(fields) });

describe("the page after a redirect, while the indexes lag", () => {
  it("shows the new proposal", async () => {
    const deps = await open(deskFixture());
    const fields = "name=Nguyễn Văn Ký&email=moi@vca.example&reason=Đổi hộp thư cơ quan";
    const page = await showAfter(
      deps,
      () => correctPerson(deps, post("admin", fields, { person: "chu-tich" })),
      () => showRegistry(deps, get("admin")),
    );
    expect(page).toContain(">1 đề nghị<");
  });

  it("shows the drafted decision, and no longer offers to draft it", async () => {
    const deps = await open(decisionFixture());
    await deps.nominate();
    const id = anId("d", 7);
    const before = await listDecisions(deps, get("desk"));
    expect(String(before.body)).toContain('name="decision"');
    const page = await showAfter(
      deps,
      () => draftDecision(deps, post("desk", `season=dot-xuat&award=FLAG_VCA&decision=${id}`)),
      () => listDecisions(deps, get("desk")),
    );
    expect(page).toContain(`/decisions/${id}`);
    expect(page).not.toContain('name="decision"');
  });

  it("shows the new season", async () => {
    const deps = await open(deskFixture());
    const request = get("desk", "like=nam-2022");
    const form = fillServedForm(await openSeason(deps, request), { name: "Đợt mới mở" });
    const page = await showAfter(
      deps,
      () => openSeason(deps, { ...request, method: "POST", form }),
      () => showRegistry(deps, get("desk", "year=2023")),
    );
    expect(page).toContain("Đợt mới mở");
  });

  it("shows the new cluster", async () => {
    const deps = await open(deskFixture());
    const fields = "name=Cụm mới lập&leader=lm-kon-tum&members=lm-kon-tum&members=lm-gia-lai";
    const page = await showAfter(
      deps,
      () => editCluster(deps, post("desk", fields, { year: "2023", cluster: "new" })),
      () => showRegistry(deps, get("desk", "year=2023")),
    );
    expect(page).toContain("Cụm mới lập");
  });

  it("shows the new bloc", async () => {
    const deps = await open(blocFixture());
    const added = [13, 14, 15, 16].map(unitName).join("\n");
    const form = new URLSearchParams({ name: "Khối mới lập", leader: "lm-kon-tum", added });
    const params = { year: "2022", bloc: "new" };
    const page = await showAfter(
      deps,
      () => editBloc(deps, deps.request("lan", "/blocs/2022/new", form, params)),
      () => showBlocs(deps, deps.request("lan", "/blocs")),
    );
    expect(page).toContain("Khối mới lập");
  });

  it("is not a review that was just answered", async () => {
    const deps = await open(deskFixture());
    for (const number of [1, 2]) await deps.nominate(number);
    const visit = await visitWithLag(deps);
    const approve = async (number: number) => {
      const request = aReviewRequest(deps.tokens("lan", number).at(-1)!, { answer: "approve" });
      return (await visit("POST", () => reviewDossier(deps, request))).headers?.["location"];
    };
    expect(await approve(1)).toContain(`/${anId("n", 2)}/`);
    expect(await approve(2)).not.toContain(anId("n", 1));
    const home = await visit("GET", () => showHome(deps, get("lan")));
    expect(home.body).toContain("Không có việc nào chờ ông/bà");
  });
});
