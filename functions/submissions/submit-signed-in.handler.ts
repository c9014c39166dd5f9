import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { handleSubmissions, submissionProviders } from "./handle-submissions.ts";
import { selectSenderSeats } from "./sender.ts";

export function submitSignedIn(deps: DepsFrom<typeof submissionProviders>, request: SignedInRequest): Promise<Reply> {
  return handleSubmissions(deps, {
    ...request,
    seats: selectSenderSeats(request.viewer.seats),
    through: "session",
    backUrl: routes.nominations(),
  });
}

export const handler = page({
  name: "submit-signed-in",
  for: audiences.provinceManagers,
  files: true,
  run: inject(submissionProviders, submitSignedIn),
});
