import { DataTable } from "#functions/platform/components/data-table.tsx";
import { SelectField, TextField } from "#functions/platform/components/forms/field.tsx";
import { FilterRow } from "#functions/platform/components/forms/filter-row.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { decisionSigningCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import { RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../../registry.messages.ts";
import { sectionMessages } from "../../show/sections.messages.ts";
import { Pager } from "./pager.page.tsx";
import type { ListPage } from "./paging.rules.ts";
import { type ListedRole, type RoleFilter, toFilterParameters } from "./role-filter.rules.ts";

export type RolesProps = {
  readonly roles: ListPage<ListedRole>;
  /** True if more roles match than were loaded. */
  readonly hasMoreRoles: boolean;
  readonly filter: RoleFilter;
};

export function RoleFilterForm({ filter }: RolesProps) {
  const { language } = usePageContext();
  const registryText = registryMessages[language];
  const messages = registryText.roles;
  return (
    <FilterRow
      action={routes.registrySection("roles")}
      label={messages.filter}
      filtered={filter.search !== "" || filter.role !== ""}
    >
      <TextField
        name="q"
        label={messages.search}
        hint={messages.searchHint}
        type="search"
        value={filter.search}
        maxlength={80}
      />
      <SelectField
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
  );
}

/** Renders one page of role holders. Administrators also get links to hand roles over. */
export function RolesTable({ roles, hasMoreRoles, filter }: RolesProps) {
  const { language, viewer } = usePageContext();
  const messages = registryMessages[language].roles;
  const canHandOver = viewer && findViewerSeat(viewer, ["administrator"]);
  const needsSearchTerm = filter.role === "officer" && filter.search === "";
  const noMatchText = needsSearchTerm ? messages.searchHint : messages.none;

  return (
    <>
      {hasMoreRoles && roles.total > 0 && <p role="status">{messages.more}</p>}
      <DataTable
        caption={messages.count(roles.items.length, roles.total)}
        columns={[
          { key: "organisation", title: messages.organisation },
          { key: "role", title: messages.role },
          { key: "person", title: messages.person },
          { key: "since", title: messages.since },
          ...(canHandOver ? [{ key: "act" as const, title: messages.act }] : []),
        ]}
        rows={roles.items.map((listed) => ({
          organisation: listed.organisation,
          role: <RoleCell listed={listed} />,
          person: (
            <div>
              {listed.person}
              <span class="facts">{listed.email}</span>
            </div>
          ),
          since: <span class="date">{formatShortDate(listed.from)}</span>,
          act: <RoleActions listed={listed} />,
        }))}
        empty={hasMoreRoles ? messages.more : noMatchText}
      />
      <Pager page={roles} parameters={toFilterParameters(filter)} />
    </>
  );
}

/** Officers are found by the end of their unit's name, unless this link is followed. */
export function WiderSearchLink({ filter }: Pick<RolesProps, "filter">) {
  const { language } = usePageContext();
  const { search, role, where } = filter;
  if (search === "" || where === "anywhere" || (role !== "" && role !== "officer")) return null;
  const query = new URLSearchParams(toFilterParameters({ ...filter, where: "anywhere" }));
  return (
    <p class="action">
      <a href={`${routes.registrySection("roles")}?${query.toString()}`}>{sectionMessages[language].search.anywhere}</a>
    </p>
  );
}

type RoleCellProps = {
  readonly listed: ListedRole;
};

/** Renders a role's name and, for a holder who signs on another's behalf, their signing capacity. */
function RoleCell({ listed: { role, signsAs } }: RoleCellProps) {
  const { language } = usePageContext();
  const { roleNames, signing } = registryMessages[language];
  const capacity = decisionSigningCapacities.find((form) => form === signsAs && form !== "own");
  return (
    <div>
      {roleNames[role]}
      {capacity && <span class="facts">{signing[capacity].label}</span>}
    </div>
  );
}

function RoleActions({ listed }: RoleCellProps) {
  const { language } = usePageContext();
  const { role, organisationId, organisation, person, personId } = listed;
  const { roles, roleNames } = registryMessages[language];
  return (
    <div class="row-acts">
      <a href={routes.registryRole(organisationId, role)}>
        {roles.handOver}
        <span class="hidden"> {roles.about(roleNames[role], organisation)}</span>
      </a>
      <a href={routes.registryPerson(personId)}>
        {roles.correct}
        <span class="hidden"> – {person}</span>
      </a>
    </div>
  );
}
