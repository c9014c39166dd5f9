import type { Child } from "hono/jsx";
import { Fold } from "../components/fold.tsx";
import { FormFields } from "./form.page.tsx";
import type { Fields, FormState } from "./form.rules.ts";

type Props<F extends Fields> = {
  readonly form: FormState<F>;
  readonly title: string;
  readonly names: readonly (keyof F & string)[];
  readonly children?: Child;
};

/** Folds fields that few people need. They stay open while one has a value or an error. */
export function OptionalFields<F extends Fields>({ form, title, names, children }: Props<F>) {
  const isInUse = (name: string) =>
    form.input.getAll(name).join("") !== "" || form.errors.some(({ field }) => field === name);
  return (
    <Fold title={title} open={names.some(isInUse)}>
      {children}
      <FormFields form={form} names={names} />
    </Fold>
  );
}
