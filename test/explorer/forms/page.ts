import { type HTMLElement, parse } from "node-html-parser";
import { isBucketUrl, routeOf, withoutTokens } from "../world/routes.ts";

/** One field. The radio buttons or checkboxes of one name are one control. */
export type Control = {
  readonly name: string;
  readonly type: string;
  readonly ids: string[];
  /** What a browser would send if nothing were edited. */
  readonly values: string[];
  readonly options: string[];
  readonly isOptional: boolean;
  /** Its hint and its error message. */
  readonly notes: string;
  readonly error: string;
};

type Emphasis = "primary" | "secondary" | "danger" | "plain";
export type Button = { name?: string; value: string; text: string; emphasis: Emphasis };
export type Link = { path: string; route: string; text: string; emphasis: Emphasis };

export type Form = {
  readonly url: URL;
  readonly route: string;
  /** Tells it from the page's other forms, and is the same in every run. */
  readonly key: string;
  /** It posts a file straight to the bucket. */
  readonly isUpload: boolean;
  readonly isMultipart: boolean;
  readonly controls: readonly Control[];
  readonly buttons: readonly Button[];
};

export type Page = {
  readonly url: URL;
  readonly path: string;
  readonly route: string;
  readonly status: number;
  readonly wasRedirected: boolean;
  readonly root: HTMLElement;
  readonly main: HTMLElement;
};

export const textOf = (element: HTMLElement | null | undefined): string =>
  element?.structuredText.replaceAll(/\s+/g, " ").trim() ?? "";

export function parsePage(url: URL, status: number, html: string, wasRedirected: boolean): Page {
  let parsed: HTMLElement | undefined;
  const root = () => (parsed ??= parse(html));
  return {
    url,
    path: url.pathname + url.search,
    route: routeOf(url.pathname),
    status,
    wasRedirected,
    get root() {
      return root();
    },
    get main() {
      return root().querySelector("main") ?? root();
    },
  };
}

/** What the page says went wrong, or else its heading. */
export const summarise = ({ main }: Page): string =>
  (textOf(main.querySelector("#errors ul, .notice.problem")) || textOf(main.querySelector("h1"))).slice(0, 200).trim();

/** The ids of the fields that the page's error summary points to. */
export const listWrongFields = ({ main }: Page): string[] =>
  main.querySelectorAll("#errors a").map((link) => link.getAttribute("href")?.slice(1) ?? "");

function emphasisOf({ classList }: HTMLElement): Emphasis {
  if (!classList.contains("button")) return "plain";
  if (classList.contains("danger")) return "danger";
  return classList.contains("secondary") ? "secondary" : "primary";
}

/** Lists the links to other pages of the same origin. */
export const readLinks = (page: Page, scope = page.main): Link[] =>
  scope.querySelectorAll("a[href]").flatMap((element) => {
    const url = new URL(element.getAttribute("href")!, page.url);
    const path = url.pathname + url.search;
    if (url.origin !== page.url.origin || isBucketUrl(url) || path === page.path) return [];
    return { path, route: routeOf(path), text: textOf(element), emphasis: emphasisOf(element) };
  });

/** Lists the forms that post. */
export const readForms = (page: Page, scope = page.main): Form[] =>
  scope.querySelectorAll('form[method="post"]').map((element, position) => {
    const url = new URL(element.getAttribute("action") ?? page.path, page.url);
    const isUpload = isBucketUrl(url);
    const controls = readControls(element);
    const buttons = listButtons(page, element).flatMap(readButton);
    const slot = controls.find(({ name }) => name === "key")?.values[0]?.split("/") ?? [];
    const identity = isUpload
      ? slot.filter((part) => /^[a-z-]+$/.test(part))
      : [
          withoutTokens(url.pathname),
          ...controls.map(({ name, type, values }) =>
            type === "hidden" && /^[\w-]{1,24}$/.test(values[0] ?? "") && !/nonce|seen|shown|Version/.test(name)
              ? `${name}=${values[0]}`
              : name,
          ),
          ...buttons.map(({ value }) => value),
        ];
    return {
      url,
      route: isUpload ? "upload" : routeOf(url.pathname, "POST"),
      // A file's id derives from the bucket's random version id.
      key: identity.join(" ").replaceAll(/\b[fg]-\w{16}\b/g, `file ${position}`),
      isUpload,
      isMultipart: element.getAttribute("enctype") === "multipart/form-data",
      controls,
      buttons,
    };
  });

/** A button may stand outside its form, and name it. */
const listButtons = ({ main }: Page, form: HTMLElement): HTMLElement[] => [
  ...form.querySelectorAll("button"),
  ...(form.id ? main.querySelectorAll(`button[form="${form.id}"]`) : []),
];

function readButton(element: HTMLElement): Button[] {
  if (["reset", "button"].includes(element.getAttribute("type") ?? "")) return [];
  const name = element.getAttribute("name");
  const text = textOf(element.querySelector("span:not(.hidden)")) || textOf(element);
  const value = element.getAttribute("value") ?? "";
  return [{ ...(name !== undefined && { name }), value, text, emphasis: emphasisOf(element) }];
}

function readControls(form: HTMLElement): Control[] {
  const controls = new Map<string, Control>();
  for (const element of form.querySelectorAll("input[name], select[name], textarea[name]")) {
    if (element.hasAttribute("disabled")) continue;
    const name = element.getAttribute("name")!;
    const tag = element.rawTagName;
    const isNumber = /numeric|decimal/.test(element.getAttribute("inputmode") ?? "");
    const type = isNumber ? "number" : tag === "input" ? (element.getAttribute("type") ?? "text") : tag;
    const field = type === "hidden" ? null : element.closest(".field, fieldset");
    const control = controls.get(`${name} ${type}`) ?? {
      name,
      type,
      ids: [name],
      values: [],
      options: [],
      isOptional: Boolean(field?.querySelector("label, legend")?.querySelector(".optional")),
      notes: field?.querySelectorAll(".field-error, .hint").map(textOf).join(" ") ?? "",
      error: textOf(field?.querySelector(".field-error")),
    };
    controls.set(`${name} ${type}`, control);
    control.ids.push(element.id);
    const value = element.getAttribute("value") ?? "";
    if (type === "select") {
      const options = element.querySelectorAll("option");
      const valueOf = (option?: HTMLElement) => option?.getAttribute("value") ?? "";
      control.options.push(...options.map(valueOf).filter(Boolean));
      control.values.push(valueOf(options.find((one) => one.hasAttribute("selected")) ?? options[0]));
    } else if (type === "radio" || type === "checkbox") {
      control.options.push(value);
      if (element.hasAttribute("checked")) control.values.push(value);
    } else if (type !== "file") {
      control.values.push(type === "textarea" ? element.textContent.replace(/^\n/, "") : value);
    }
  }
  return [...controls.values()];
}
