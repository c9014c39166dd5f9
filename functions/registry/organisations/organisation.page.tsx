import type { Organisation, Person, PersonRole } from "../../../schemas/registry.ts";
import { rolesAt } from "../appoint/appoint.rules.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import {
  ErrorSummary,
  type FieldError,
  SelectField,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import { registryWords } from "../show/registry.messages.ts";
import {
  isKept,
  keptKinds,
  type OrganisationError,
  type OrganisationForm,
} from "./organisation.rules.ts";
import { organisationWords } from "./organisations.messages.ts";

type Props = {
  readonly frame: Frame;
  /** What is on record; nothing while one is added. */
  readonly known: Organisation | undefined;
  /** Who holds a role there today. */
  readonly people: readonly { readonly person: Person; readonly role: PersonRole }[];
  readonly provinces: readonly string[];
  readonly form: OrganisationForm;
  readonly said?: "added" | "appointed" | "ended" | "kept" | undefined;
  readonly errors?: readonly OrganisationError[];
  /** The unit on record that has the name or the number. */
  readonly twin?: Pick<Organisation, "id" | "name"> | undefined;
};

/** One unit: who acts for it, and the form that adds or corrects it. */
export const OrganisationPage = (props: Props) => {
  const { frame, known, said, errors = [] } = props;
  const { language } = frame;
  const words = organisationWords[language];
  const mistakes = errors.map(({ field, problem }) => ({ field, message: words.errors[problem] }));
  const title = known?.name ?? words.newTitle;
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary language={language} errors={mistakes} />
      {said && (
        <Notice kind="done" title={words.said[said]}>
          <p>{words.saidNext[said]}</p>
        </Notice>
      )}
      <PageHead
        title={title}
        over={known && `${registryWords[language].kinds[known.kind]}, ${known.province}`}
        lead={known ? known.until && words.ended(shortDate(known.until)) : words.newLead}
      />
      {known && <People {...props} known={known} />}
      {known && isKept(known) && <h2>{words.correct}</h2>}
      {(!known || isKept(known)) && <OrganisationFields {...props} mistakes={mistakes} />}
    </Layout>
  );
};

const People = ({
  frame: { language, viewer },
  people,
  known,
}: Props & { known: Organisation }) => {
  const words = organisationWords[language];
  const { roles, roleNames } = registryWords[language];
  const administrator = seatOf(viewer, ["administrator"]) !== undefined;
  const mayChange = (role: PersonRole["role"]) => role === "officer" || administrator;
  return (
    <section aria-labelledby="people">
      <h2 id="people">{words.people}</h2>
      <DataTable
        caption={words.people}
        captionHidden
        columns={[
          { key: "person", title: words.person },
          { key: "role", title: words.role },
          { key: "since", title: words.since },
          { key: "act", title: roles.act },
        ]}
        rows={people.map(({ person, role }) => ({
          person: (
            <div>
              {mayChange(role.role) ? (
                <a href={`/registry/people/${person.id}`}>{person.name}</a>
              ) : (
                person.name
              )}
              <span class="facts">{person.email}</span>
            </div>
          ),
          role: roleNames[role.role],
          since: <span class="date">{shortDate(role.from)}</span>,
          act: mayChange(role.role) && (
            <a href={`/registry/roles/${known.id}/${role.role}/end`}>
              {roles.end}
              <span class="hidden"> – {person.name}</span>
            </a>
          ),
        }))}
        empty={words.nobody}
      />
      <div class="acts">
        {rolesAt(known, administrator).length > 0 && (
          <ButtonLink href={`/registry/organisations/${known.id}/people`} kind="secondary">
            {words.appoint}
          </ButtonLink>
        )}
        {isKept(known) && people.length > 0 && (
          <ButtonLink href={`/nominations/new?unit=${known.id}`} kind="secondary">
            {words.write}
          </ButtonLink>
        )}
      </div>
    </section>
  );
};

const OrganisationFields = ({
  frame,
  known,
  provinces,
  form,
  twin,
  mistakes,
}: Props & { readonly mistakes: readonly FieldError[] }) => {
  const { language } = frame;
  const words = organisationWords[language];
  return (
    <ConfirmStep
      frame={frame}
      action={pathOf(frame)}
      act={known ? words.save : words.add}
      back={
        twin
          ? { href: `/registry/organisations/${twin.id}`, label: words.open(twin.name) }
          : { href: "/registry/organisations", label: words.back }
      }
    >
      {!known && (
        <RadioGroup
          language={language}
          name="kind"
          label={words.kind}
          value={form.kind}
          errors={mistakes}
          options={keptKinds.map((kind) => ({
            value: kind,
            label: registryWords[language].kinds[kind],
          }))}
        />
      )}
      <TextField
        language={language}
        name="name"
        label={words.name}
        hint={words.nameHint}
        value={form.name}
        errors={mistakes}
        maxlength={200}
      />
      <TextField
        language={language}
        name="registrationNumber"
        label={words.registrationNumber}
        hint={words.registrationNumberHint}
        value={form.registrationNumber}
        errors={mistakes}
        maxlength={30}
        width="medium"
        optional
      />
      {!known && (
        <SelectField
          language={language}
          name="province"
          label={words.province}
          value={form.province}
          errors={mistakes}
          options={[
            ...(provinces.length > 1 ? [{ value: "", label: "" }] : []),
            ...provinces.map((one) => ({ value: one, label: one })),
          ]}
        />
      )}
      <TextField
        language={language}
        name="place"
        label={words.place}
        hint={words.placeHint}
        value={form.place}
        errors={mistakes}
        maxlength={200}
        optional
      />
      {known && (
        <>
          <TextField
            language={language}
            name="until"
            label={words.until}
            hint={words.untilHint}
            type="date"
            width="medium"
            value={form.until}
            errors={mistakes}
            optional
          />
          <TextField
            language={language}
            name="heir"
            label={words.heir}
            hint={words.heirHint}
            value={form.heir}
            errors={mistakes}
            maxlength={200}
            optional
          />
          <TextField
            language={language}
            name="reason"
            label={words.reason}
            hint={words.reasonHint}
            value={form.reason}
            errors={mistakes}
            maxlength={500}
          />
        </>
      )}
    </ConfirmStep>
  );
};
