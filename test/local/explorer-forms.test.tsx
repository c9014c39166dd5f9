import { expect, it } from "vitest";
import { TextField } from "#functions/platform/components/forms/field.tsx";
import { blocMeetingMessages } from "#functions/votes/bloc-meeting/bloc-meeting.messages.ts";
import { createChooser } from "#test/explorer/chooser.ts";
import { fillForm } from "#test/explorer/forms/fill.ts";
import { parsePage, readForms } from "#test/explorer/forms/page.ts";
import { renderComponent } from "#test/support/render-component.tsx";

it("the explorer enters the count that a conference's refusal states, not the one shown as understood", async () => {
  const name = "agree-n-1";
  const errors = [{ field: name, message: blocMeetingMessages.vi.problems.tooManyVotes(2, "HTX Số 47") }];
  const html = renderComponent(
    <form method="post">
      <TextField name={name} label="Số phiếu" value="3" understood="3" errors={errors} />
    </form>,
  );
  const [form] = readForms(parsePage(new URL("http://localhost/meetings/new"), 422, html, false));

  const { body } = await fillForm(
    { form, chooser: createChooser(1), isDutiful: true },
    { number: 1, wrong: [name], fields: {} },
  );

  expect(body.get(name)).toBe("2");
});
