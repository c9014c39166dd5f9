import type { IncomingMessage } from "node:http";
import type { Access } from "../../../access.ts";
import { createAwsCaller } from "../../../aws-call.ts";
import { type Locale, plainPageHeaders } from "../../../emulators/plain-page.ts";
import { executionArnOf } from "../../../emulators/states/api/operation.ts";
import type { ExecutionInfo, StatesService } from "../../../emulators/states/api/states-service.ts";
import { localConfig, machineName } from "../../local-config.ts";
import type { Endpoints } from "../../settings.ts";
import { problemReply } from "../problem.ts";
import { jsonReply, type Reply } from "../reply.ts";
import { executionPath, type ExecutionRows, executionsPath, renderExecutionList } from "./execution-list-page.ts";
import { renderExecutionPage } from "./execution-page.ts";
import { addRecords, findRelated } from "./execution-records.ts";
import { readExecution } from "./read-execution.ts";

export type ExecutionDeps = {
  /** Undefined with an external Step Functions. */
  readonly workflows: Pick<StatesService, "executions" | "call"> | undefined;
  readonly access: Access;
  readonly endpoints: Endpoints;
  readonly isDemo: boolean;
};

const rowsPerPage = 50;

/** Serves the list of executions, as HTML to browsers and as JSON to other clients, and each one's page. */
export const createExecutionHandler =
  ({ workflows, access, endpoints, isDemo }: ExecutionDeps) =>
  async (request: IncomingMessage, locale: Locale): Promise<Reply> => {
    const { accept } = request.headers;
    const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
    const path = pathname.replace(/\/$/u, "");
    const executions = workflows?.executions() ?? [];
    if (path === executionsPath && accept?.includes("text/html") !== true) return jsonReply(200, executions);

    const call = createAwsCaller({ url: endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" }, access);
    const loadRows = async (list: readonly ExecutionInfo[]): Promise<ExecutionRows> => {
      const asked = Number(searchParams.get("skip"));
      const skip = asked in list ? asked : 0;
      return { rows: await addRecords(call, list.slice(skip, skip + rowsPerPage)), skip, count: list.length };
    };
    const pageReply = (body: string): Reply => ({ status: 200, headers: plainPageHeaders, body });
    if (path === executionsPath) {
      const machine = searchParams.get("machine") ?? "";
      const listed = executions.filter((one) => machine === "" || one.machine === machineName(machine));
      return pageReply(renderExecutionList(locale, await loadRows(listed.toReversed()), machine));
    }

    const isAsked = (one: ExecutionInfo) => executionPath(one) === path;
    const [execution] = await addRecords(call, executions.filter(isAsked));
    if (!workflows || !execution) return problemReply(404, accept);
    const { machine, name, record } = execution;
    const arn = executionArnOf(machine, name);
    const others = executions.filter((one) => !isAsked(one));
    return pageReply(
      renderExecutionPage({
        locale,
        execution,
        details: readExecution(workflows.call, arn),
        related: await loadRows(record ? await findRelated(call, record, others) : []),
        cliCommand: isDemo && record ? buildCliCommand(endpoints.states, arn) : undefined,
      }),
    );
  };

const buildCliCommand = (endpoint: string, arn: string): string =>
  `AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any aws stepfunctions get-execution-history --region ${localConfig.region} --endpoint-url ${endpoint} --execution-arn ${arn}`;
