import { raw } from "hono/html";
import { expect, it } from "vitest";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FormState } from "#functions/platform/forms/form.rules.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { aPageRequest } from "#test/support/a-request.ts";

const form = defineForm("en", {
  name: field.line({ label: "Name", maxChars: 20 }),
  reason: field.line({ label: "Reason", maxChars: 20 }),
});
const render = ({ input, errors, version }: FormState) =>
  raw(`${input.toString()} errors=${errors.map((error) => error.field).join()} version=${version}`);
const post = (input: string) => aPageRequest({ method: "POST", form: new URLSearchParams(input) });
const save = () => Promise.resolve("/saved");

it("shows defaults beside the stored values, and versions only the stored ones", async () => {
  const stored = { name: "Lan" };
  const reply = await serveForm(aPageRequest(), {
    form,
    stored,
    defaults: { reason: "Typo" },
    render,
    save,
  });
  expect(reply.body).toContain(`name=Lan&reason=Typo errors= version=${form.edit(stored).version}`);
});

it.each(["name=Lan", "name=Lan&reason=Typo"])(
  "shows %s without errors and saves nothing when the user goes back",
  async (input) => {
    const reply = await serveForm(post(input), { form, isGoingBack: true, render, save });
    expect(reply.status).toBe(200);
    expect(reply.body).toContain(`${input} errors= `);
  },
);

it.each([
  [{}, 422],
  [{ status: 429 }, 429],
])("keeps the input of a refusal with %o, and replies %i", async (refusal, status) => {
  const reply = await serveForm(post("name=Lan&reason=Typo"), {
    form,
    render,
    save: () => Promise.resolve({ errors: { name: "Taken" }, ...refusal }),
  });
  expect(reply.status).toBe(status);
  expect(reply.body).toContain("name=Lan&reason=Typo errors=name ");
});

it.each([
  ["a GET", aPageRequest(), 200],
  ["invalid input", post("name=Lan"), 422],
])("lets `show` build the reply to %s", async (_case, request, expected) => {
  const headers = { "x-from": "show" };
  const reply = await serveForm(request, {
    form,
    show: (state, status) => Promise.resolve({ status, headers, body: state.input.toString() }),
    save,
  });
  expect(reply).toEqual({ status: expected, headers, body: request.form.toString() });
});
