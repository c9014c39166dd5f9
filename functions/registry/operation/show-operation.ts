import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import { OperationPage } from "./operation.page.tsx";

/** Shows the configured seal and help line, and how the operator changes them. */
const showOperation = ({ pageContext }: SignedInRequest): Promise<Reply> => {
  return Promise.resolve(htmlReply(pageContext, OperationPage, {}));
};

export const handler = page({ name: "show-operation", for: audiences.desk, run: showOperation });
