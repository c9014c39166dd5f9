import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { ChooseProvincePage, provinceForm, wholeCountry } from "./choose-province.page.tsx";

const dependencies = [providers.clock, providers.ownAlliance, providers.registry];

/** The choice gives nobody access to anything, so it needs no second approval. */
async function chooseProvince(
  { clock, ownAlliance, registry }: DepsFrom<typeof dependencies>,
  request: SignedInRequest,
): Promise<Reply> {
  const today = toLocalDate(clock.now());
  const alliances = (await registry.listAlliances()).filter((one) => isInForce(one, today));
  const current = request.pageContext.ownAlliance;
  return serveForm(request, {
    form: provinceForm(request.language, alliances),
    stored: { province: current?.province ?? wholeCountry, helpLine: current?.helpLine },
    render: (form) => ChooseProvincePage({ form }),
    save: async ({ province, helpLine }) => {
      const chosen = alliances.find((one) => one.province === province);
      await ownAlliance.save(chosen && { name: chosen.name, province, helpLine });
      return `${routes.registry()}?said=province`;
    },
  });
}

export const handler = page({
  name: "choose-province",
  for: audiences.administrators,
  run: inject(dependencies, chooseProvince),
});
