import type { Host } from "#infra/local/host/host.ts";
import { demoUsers } from "../../demo/demo-users.ts";
import { readDemoNominees } from "../../demo/nominees.ts";
import { demoNominationId } from "../../demo/steps/nominate.ts";
import { signInAgain } from "./naming.ts";

/** A registered person who has no part in the season. */
export const bystander = "quantri@lmhtxvn.example";

/** Requests a page once, as a visitor without cookies. With a form, posts it. */
export async function requestPage({ url }: Host, path: string, form?: Record<string, string>) {
  const response = await fetch(url + path, {
    headers: { accept: "text/html" },
    redirect: "manual",
    ...(form && { method: "POST", body: new URLSearchParams(form) }),
  });
  return { status: response.status, headers: response.headers, html: await response.text() };
}

/** Presses the desk's remind button for a dossier that waits for its province's reviewer. */
export async function remindReviewer(host: Host, province: string): Promise<void> {
  const nominee = readDemoNominees().find((one) => one.kind === "cooperative" && one.province === province);
  const id = demoNominationId("co-thi-dua-2022", "FLAG_VCA", nominee?.name ?? "");
  const desk = await signInAgain(host, demoUsers.desk);
  const page = await desk.open(`/nominations/${id}`);
  await desk.send(page, ({ action }) => action.endsWith(`/${id}/remind`));
  await host.settled();
}

/** Counts the emails delivered to an address, or to anyone. */
export const countDelivered = async ({ mailbox }: Host, to = ""): Promise<number> =>
  (await mailbox?.list({ to }))?.length ?? 0;
