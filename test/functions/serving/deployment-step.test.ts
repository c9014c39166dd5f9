import { expect, it } from "vitest";
import { deploymentStep } from "#functions/serving/deployment-step.ts";

const event = (RequestType: string) => ({
  RequestType,
  ResponseURL: "https://responses.s3.amazonaws.com/presigned",
  StackId: "stack",
  RequestId: "request",
  LogicalResourceId: "Run",
  ResourceProperties: {
    Input: '{"first":false}',
    InputOnCreate: '{"first":true}',
  },
});

/** A handler whose responses are recorded instead of sent. */
const aHandler = (step: (input: unknown) => Promise<unknown>, status = 200) => {
  const responses: unknown[] = [];
  const handler = deploymentStep<undefined>(step, {
    send: async (url, init) => {
      const request = new Request(url, init);
      expect([request.method, request.headers.get("content-type")]).toEqual(["PUT", null]);
      responses.push(await request.json());
      return new Response(null, { status });
    },
  });
  return {
    responses,
    invoke: (payload: unknown) => handler(payload, undefined),
  };
};

const echo = (input: unknown) => Promise.resolve(input);
const fail = () => Promise.reject(new Error("the table is newer"));

it.each([
  ["Create", '{"first":true}'],
  ["Update", '{"first":false}'],
])("reports the output of the step on %s", async (type, Result) => {
  const { invoke, responses } = aHandler(echo);
  await invoke(event(type));
  expect(responses).toEqual([
    {
      Status: "SUCCESS",
      Data: { Result },
      StackId: "stack",
      RequestId: "request",
      LogicalResourceId: "Run",
      PhysicalResourceId: "Run",
    },
  ]);
});

it("fails the deployment when the step throws, and runs nothing on Delete", async () => {
  const { invoke, responses } = aHandler(fail);
  await invoke(event("Update"));
  await invoke(event("Delete"));
  expect(responses).toMatchObject([{ Status: "FAILED", Reason: "Error: the table is newer" }, { Status: "SUCCESS" }]);
});

it("throws when the response is not accepted, so that Lambda retries", async () => {
  await expect(aHandler(echo, 503).invoke(event("Update"))).rejects.toThrow("status 503");
});

it("passes other events to the step, and responds to no URL outside AWS", async () => {
  const { invoke, responses } = aHandler(echo);
  expect(await invoke({ people: [] })).toEqual({ people: [] });
  await invoke({ ...event("Update"), ResponseURL: "https://elsewhere.example/" });
  expect(responses).toEqual([]);
});
