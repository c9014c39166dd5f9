import { RowMenu } from "#functions/platform/components/actions.tsx";
import { SelectField, TextField } from "#functions/platform/components/forms/field.tsx";
import { FilterRow } from "#functions/platform/components/forms/filter-row.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Pager } from "#functions/platform/numbered-pages/pager.page.tsx";
import type { ListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { decisionSigningCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import { RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canBeHandedOver } from "#schemas/rules/registry/seat-log.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";
import { registryMessages } from "../../registry.messages.ts";
import { sectionMessages } from "../../show/sections.messages.ts";
import { describeTermLimit } from "../term.messages.ts";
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

type ListProps = RolesProps & { readonly heading?: "h2" | "h3" };

/** Renders one page of role holders, under their organisations. */
export function RoleHolders({ roles, hasMoreRoles, filter, heading: Heading = "h2" }: ListProps) {
  const messages = registryMessages[usePageContext().language].roles;
  const needsSearchTerm = filter.role === "officer" && filter.search === "";
  const noMatchText = needsSearchTerm ? messages.searchHint : messages.none;
  if (roles.total === 0) return <p class="empty">{hasMoreRoles ? messages.more : noMatchText}</p>;

  const groups = [...Map.groupBy(roles.items, ({ organisationId }) => organisationId).values()];
  return (
    <>
      {hasMoreRoles && <p role="status">{messages.more}</p>}
      <p class="hint">{messages.count(roles.items.length, roles.total)}</p>
      <div class="card">
        {groups.map((holders) => (
          <>
            <Heading>{holders[0]?.organisation}</Heading>
            <NameList>
              {holders.map((listed) => (
                <Holder {...listed} />
              ))}
            </NameList>
          </>
        ))}
      </div>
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

function Holder(listed: ListedRole) {
  const { role, organisationId, organisation, person, personId, email, from, signsAs } = listed;
  const { language, viewer } = usePageContext();
  const { roles: messages, roleNames, signing } = registryMessages[language];
  const capacity = decisionSigningCapacities.find((form) => form === signsAs && form !== "own");
  const mayChange = viewer && findViewerSeat(viewer, ["administrator"]);
  const facts = [
    roleNames[role],
    capacity && signing[capacity].label,
    <span class="date">{`${messages.since} ${formatShortDate(from)}`}</span>,
    describeTermLimit(listed, language),
    !isPlaceholderAddress(email) && <EmailAddress email={email} />,
  ];

  return (
    <NameRow name={person} facts={facts}>
      {mayChange && (
        <RowMenu
          label={messages.change}
          about={[person, roleNames[role], organisation].join(", ")}
          links={[
            canBeHandedOver(listed)
              ? { href: `${routes.registryRole(organisationId, role)}?from=${personId}`, text: messages.handOver }
              : { href: `${routes.registryRoleEnd(organisationId, role)}?from=${personId}`, text: messages.end },
            { href: routes.registryPerson(personId), text: messages.correct },
          ]}
        />
      )}
    </NameRow>
  );
}

/** An address moves to the next line whole. One that is longer than a line breaks at its signs. */
const EmailAddress = ({ email }: Pick<ListedRole, "email">) => (
  <span class="address">
    {email.split(/(?=[@.])/u).map((part) => (
      <>
        <wbr />
        {part}
      </>
    ))}
  </span>
);
