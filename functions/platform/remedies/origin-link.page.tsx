import { usePageContext } from "../components/use-page-context.ts";
import { isDossierPath } from "../pure/list-filter.ts";
import { remedyMessages } from "./remedy.messages.ts";

/** Leads back to the dossier or the board on which a remedy began. */
export function RemedyOriginLink({ origin }: { readonly origin: string }) {
  const { toBoard, toDossier } = remedyMessages[usePageContext().language];
  return <a href={origin}>{isDossierPath(origin) ? toDossier : toBoard}</a>;
}
