import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { newMeetingPath } from "../../session/bloc-paths.rules.ts";
import { minutesToSignMessages } from "./meeting-minutes.messages.ts";

type Props = { readonly season: Season; readonly bloc: Cluster; readonly hasResult: boolean };

export function MinutesToSignLink({ season, bloc, hasResult }: Props) {
  const messages = minutesToSignMessages[usePageContext().language];
  return (
    <>
      <p class="action">
        <a href={`${newMeetingPath(season, bloc)}&file=word`}>{messages.link}</a>
      </p>
      <p class="hint">{hasResult ? messages.filled : messages.blank}</p>
    </>
  );
}
