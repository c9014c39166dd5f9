import { decisionSigningCapacities } from "../../../schemas/catalogue/signing-capacities.ts";
import { RoleName } from "../../../schemas/registry.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField, TextField } from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { formatShortDate } from "../../../schemas/values/dates.ts";
import type { ListedRole, RegistryView } from "./registry-view.rules.ts";
import { registryMessages } from "./registry.messages.ts";

type Props = Pick<
  RegistryView,
  "pageContext" | "roles" | "hasMoreRoles" | "filter" | "canHandOver"
>;

/** Searching finds the rest. */
const maxRolesShown = 100;

/** Renders the current role holders, searchable by organisation or person. */
export const RegistryRoles = (props: Props) => {
  const { roles, hasMoreRoles, filter, canHandOver } = props;
  const { language } = props.pageContext;
  const registryText = registryMessages[language];
  const messages = registryText.roles;
  const visibleRoles = roles.slice(0, maxRolesShown);
  const needsSearchTerm = filter.role === "officer" && filter.search === "";
  return (
    <section aria-labelledby="roles">
      <h2 id="roles">{messages.title}</h2>
      <FilterRow
        language={language}
        action="/registry"
        label={messages.filter}
        filtered={filter.search !== "" || filter.role !== ""}
      >
        <TextField
          language={language}
          name="q"
          label={messages.search}
          hint={messages.searchHint}
          type="search"
          value={filter.search}
          maxlength={80}
        />
        <SelectField
          language={language}
          name="role"
          label={messages.role}
          value={filter.role}
          options={[
            { value: "", label: messages.all },
            ...RoleName.options.map((role) => ({
              value: role,
              label: registryText.roleNames[role],
            })),
          ]}
        />
      </FilterRow>
      {hasMoreRoles && roles.length > 0 && <p role="status">{messages.more}</p>}
      <DataTable
        caption={messages.count(visibleRoles.length, roles.length)}
        columns={[
          { key: "organisation", title: messages.organisation },
          { key: "role", title: messages.role },
          { key: "person", title: messages.person },
          { key: "since", title: messages.since },
          ...(canHandOver ? [{ key: "act" as const, title: messages.act }] : []),
        ]}
        rows={visibleRoles.map((listed) => ({
          organisation: listed.organisation,
          role: <RoleCell language={language} listed={listed} />,
          person: (
            <div>
              {listed.person}
              <span class="facts">{listed.email}</span>
            </div>
          ),
          since: <span class="date">{formatShortDate(listed.from)}</span>,
          act: <RoleActions language={language} listed={listed} />,
        }))}
        empty={hasMoreRoles ? messages.more : needsSearchTerm ? messages.searchHint : messages.none}
      />
    </section>
  );
};

type RoleCellProps = {
  readonly language: RegistryView["pageContext"]["language"];
  readonly listed: ListedRole;
};

/**
 * Renders a role's name and, for a holder who signs on another's behalf, their signing capacity.
 */
const RoleCell = ({ language, listed: { role, signsAs } }: RoleCellProps) => {
  const { roleNames, signing } = registryMessages[language];
  const capacity = decisionSigningCapacities.find((form) => form === signsAs && form !== "own");
  return (
    <div>
      {roleNames[role]}
      {capacity && <span class="facts">{signing[capacity].label}</span>}
    </div>
  );
};

const RoleActions = ({ language, listed }: RoleCellProps) => {
  const { role, organisationId, organisation, person, personId } = listed;
  const { roles, roleNames } = registryMessages[language];
  return (
    <div class="row-acts">
      <a href={`/registry/roles/${organisationId}/${role}`}>
        {roles.handOver}
        <span class="hidden"> {roles.about(roleNames[role], organisation)}</span>
      </a>
      <a href={`/registry/people/${personId}`}>
        {roles.correct}
        <span class="hidden"> – {person}</span>
      </a>
    </div>
  );
};
