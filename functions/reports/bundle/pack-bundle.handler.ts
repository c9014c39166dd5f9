import { inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { selectSenderSeats } from "#functions/submissions/sender.ts";
import { bundleProviders, packBundle } from "./pack-next-part.ts";

export const handler = page({
  name: "pack-bundle",
  for: audiences.provinceManagers,
  run: inject(bundleProviders, (deps, request: SignedInRequest) =>
    packBundle(deps, { ...request, seats: selectSenderSeats(request.viewer.seats) }),
  ),
});
