import { expect, it } from "vitest";
import { coveringReleases, listOtherReleases, listRequestFacts } from "./coverage.ts";
import { readRecording, type RequestStep } from "./steps.ts";

const covered = listRequestFacts(coveringReleases.flatMap(readRecording));

it.each(listOtherReleases())("the covering recordings hold every request fact of %s", (release) => {
  const uncovered = listRequestFacts(readRecording(release)).difference(covered);

  expect([...uncovered], `Add ${release} to coveringReleases`).toEqual([]);
});

const request: RequestStep = {
  method: "POST",
  path: "/review/{review1}/n-0123456789abcdef",
  fields: { answer: "approve", reason: "" },
  status: 303,
};

const listAddedFacts = (change: Partial<RequestStep>) => [
  ...listRequestFacts([{ ...request, ...change }]).difference(listRequestFacts([request])),
];

it.each<[string, Partial<RequestStep>]>([
  ["route", { path: "/review/{review1}" }],
  ["method", { method: "GET" }],
  ["query", { path: `${request.path}?ticked=all` }],
  ["accepted type", { accept: "application/json" }],
  ["set of fields", { fields: { answer: "approve" } }],
  ["value", { fields: { answer: "return", reason: "" } }],
  ["file", { file: { name: "a.pdf", type: "application/pdf" } }],
  ["status", { status: 200 }],
])("a request with another %s adds a fact", (_what, change) => {
  expect(listAddedFacts(change)).not.toEqual([]);
});

it("a request with other ids and another sender adds none", () => {
  expect(listAddedFacts({ as: "a@b.example", path: "/review/{review7}/n-fedcba9876543210" })).toEqual([]);
});
