import { NestedStack, Stack } from "aws-cdk-lib";
import { AccessLogFormat } from "aws-cdk-lib/aws-apigateway";
import {
  ApiMapping,
  CfnIntegration,
  CfnRoute,
  DomainName,
  HttpApi,
  HttpMethod,
  HttpRoute,
  HttpRouteKey,
  HttpStage,
  LogGroupLogDestination,
} from "aws-cdk-lib/aws-apigatewayv2";
import { HttpLambdaIntegration } from "aws-cdk-lib/aws-apigatewayv2-integrations";
import { Certificate } from "aws-cdk-lib/aws-certificatemanager";
import type { Metric } from "aws-cdk-lib/aws-cloudwatch";
import { FilterPattern, RetentionDays } from "aws-cdk-lib/aws-logs";
import { Construct } from "constructs";
import { manifest } from "#functions/manifest.ts";
import { deriveGatewayRoutes } from "#infra/routing/gateway-routes.ts";
import { acknowledge } from "../acknowledge.ts";
import type { ProductFunction } from "./product-functions.ts";
import { createVendedLogGroup } from "./vended-log-group.ts";

/**
 * CloudFormation would create all integrations and routes at once. API Gateway throttles its management calls, and
 * refuses some with "concurrent modification".
 */
const creationLanes = 4;

/** The HTTP API that serves the pages. Its routes are derived from the manifest. */
export class Website extends Construct {
  readonly api: HttpApi;
  /** The API's own address. Each use of its `ApiEndpoint` attribute could cost a management call. */
  readonly endpoint: string;
  /** Responses with status 429. An HTTP API has no metric for them, so the access log is filtered. */
  readonly throttledRequests: Metric;
  readonly #stage: HttpStage;

  constructor(scope: Construct, id: string, metricNamespace: string) {
    super(scope, id);

    this.api = new HttpApi(this, "Api", {
      apiName: Stack.of(this).stackName,
      description: "Suy Ton: pages and forms",
      createDefaultStage: false,
    });
    const { region, urlSuffix } = Stack.of(this);
    this.endpoint = `https://${this.api.apiId}.execute-api.${region}.${urlSuffix}`;

    const accessLog = createVendedLogGroup(this, "AccessLog", RetentionDays.ONE_YEAR);
    this.throttledRequests = accessLog
      .addMetricFilter("Throttled", {
        filterPattern: FilterPattern.stringValue("$.status", "=", "429"),
        metricNamespace,
        metricName: "ThrottledRequests",
      })
      .metric({ statistic: "Sum" });

    this.#stage = new HttpStage(this, "Stage", {
      httpApi: this.api,
      autoDeploy: true,
      throttle: { rateLimit: 200, burstLimit: 400 },
      accessLogSettings: {
        destination: new LogGroupLogDestination(accessLog),
        format: AccessLogFormat.custom(accessLogFormat),
      },
    });
  }

  /**
   * Serves the API under `hostName` too, and returns the DNS record that leads there. The API's own endpoint stays
   * enabled, because earlier QR codes and emailed links may name it.
   */
  addHostName(hostName: string, certificateArn: string): string {
    const domainName = new DomainName(this, "HostName", {
      domainName: hostName,
      certificate: Certificate.fromCertificateArn(this, "Certificate", certificateArn),
    });
    new ApiMapping(this, "Mapping", { api: this.api, domainName, stage: this.#stage });
    return `${hostName} CNAME ${domainName.regionalDomainName}`;
  }

  /**
   * Adds the routes in a nested stack, because they would fill the product stack.
   *
   * Do not rename `Routes` or a route's id. CloudFormation creates before it deletes, and API Gateway
   * refuses the duplicate key, so a route cannot move to another logical id in one deployment.
   */
  addRoutes(functions: ReadonlyMap<string, ProductFunction>): void {
    const stack = new NestedStack(this, "Routes", { description: "Suy Ton: routes of the pages" });
    const gatewayRoutes = deriveGatewayRoutes(manifest);

    for (const [name, { lambda }] of functions) {
      const shared = new HttpLambdaIntegration(name, lambda, { scopePermissionToRoute: false });
      for (const { key } of gatewayRoutes.filter((route) => route.name === name)) {
        // The shared permission, for `stage/method/path`, does not match `stage/$default`.
        const integration = key === defaultRouteKey ? new HttpLambdaIntegration("NotFound", lambda) : shared;
        const route = new HttpRoute(stack, key, { httpApi: this.api, routeKey: parseRouteKey(key), integration });
        acknowledge(route, {
          "AwsSolutions-APIG4": "The function authenticates the caller by session cookie or emailed link token.",
        });
      }
    }

    limitParallelCreation(stack);
  }
}

const defaultRouteKey = "$default";

/** `key` is `$default`, or a method and a path, such as `GET /board`. */
function parseRouteKey(key: string): HttpRouteKey {
  const [method = "", path] = key.split(" ");
  return path === undefined ? HttpRouteKey.DEFAULT : HttpRouteKey.with(path, methods[method]);
}

/** Chains the integrations and routes by dependencies, so that CloudFormation creates only a few at a time. */
function limitParallelCreation(stack: NestedStack): void {
  const constructs = stack.node.findAll();
  const resources = [
    ...constructs.filter((one) => CfnIntegration.isCfnIntegration(one)),
    ...constructs.filter((one) => CfnRoute.isCfnRoute(one)),
  ];

  for (const [index, resource] of resources.entries()) {
    const previousInLane = resources[index - creationLanes];
    if (previousInLane) resource.addResourceDependency(previousInLane);
  }
}

const methods: Readonly<Record<string, HttpMethod>> = HttpMethod;

// Paths contain link tokens, so the access log records the route key, never the path or query.
const accessLogFormat = JSON.stringify({
  at: "$context.requestTime",
  requestId: "$context.requestId",
  method: "$context.httpMethod",
  route: "$context.routeKey",
  status: "$context.status",
  milliseconds: "$context.responseLatency",
  bytes: "$context.responseLength",
  failure: "$context.integrationErrorMessage",
});
