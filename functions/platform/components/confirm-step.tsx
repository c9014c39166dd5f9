import type { Child } from "hono/jsx";
import type { Frame } from "../pure/page-context.ts";
import { Button, type ButtonKind } from "./button.tsx";
import { HiddenNonce } from "./field.tsx";

type Props = {
  readonly frame: Frame;
  /** Where the form posts to. */
  readonly action: string;
  /** The act in a verb: "Trả lại hồ sơ". */
  readonly act: string;
  readonly kind?: ButtonKind;
  /** After a preview: what the button posts as `step`, and the one that leads back to what was typed. */
  readonly preview?: { readonly step: string; readonly edit: string };
  /** Answers already given, posted along. */
  readonly values?: Readonly<Record<string, string | readonly string[]>>;
  readonly back?: { readonly href: string; readonly label: string } | undefined;
  /** What will follow, said before the button; more fields if the act needs them. */
  readonly children?: Child;
};

/** The last step before an act: its consequence, then a button that names it. */
export const ConfirmStep = ({
  frame,
  action,
  act,
  kind = "primary",
  preview,
  values = {},
  back,
  children,
}: Props) => (
  <form class="confirm" method="post" action={action}>
    <HiddenNonce frame={frame} />
    {Object.entries(values).flatMap(([name, value]) =>
      [value].flat().map((one) => <input type="hidden" name={name} value={one} />),
    )}
    {children}
    <div class="acts">
      <Button kind={kind} {...(preview && { name: "step", value: preview.step })}>
        {act}
      </Button>
      {preview && (
        <Button kind="secondary" name="step" value="edit">
          {preview.edit}
        </Button>
      )}
      {back !== undefined && <a href={back.href}>{back.label}</a>}
    </div>
  </form>
);
