import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { withLinkedSender } from "#functions/submissions/sender.ts";
import { bundleProviders, packBundle } from "./pack-next-part.ts";

const dependencies = [...bundleProviders, providers.clock, providers.links, providers.mailer];

export const handler = page({
  name: "pack-bundle-by-link",
  for: "link",
  run: inject(dependencies, (deps, request: PageRequest & { readonly token: string }) =>
    withLinkedSender(deps, request, (sender) => packBundle(deps, sender)),
  ),
});
