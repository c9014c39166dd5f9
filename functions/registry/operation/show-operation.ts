import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { OperationPage } from "./operation.page.tsx";

/** Which seal and help line the system goes by, and how whoever runs it sets them. */
const showOperation = ({ frame, viewer }: SignedInVisit): Promise<Reply> => {
  if (!deskSeat(viewer)) throw new Forbidden("desk");
  return Promise.resolve(show(OperationPage({ frame })));
};

export const handler = page({ name: "show-operation", for: "signed-in", run: showOperation });
