import type { Deps } from "#functions/ports/deps.ts";
import { once } from "./request-cache.ts";

/** Creates one named dependency on first use, so that loading a module reads no environment. */
export type Provider<Name extends keyof Deps = keyof Deps> = {
  readonly name: Name;
  readonly get: () => Deps[Name];
};

/** The part of `Deps` that a list of providers supplies. */
export type DepsFrom<Providers extends readonly Provider[]> = Pick<Deps, Providers[number]["name"]>;

/**
 * Declares how a dependency is created. The instance is shared by later invocations. The annotation lets a bundler drop
 * the providers that a function does not use, and with them their adapters.
 */
/* @__NO_SIDE_EFFECTS__ */
export const provide = <Name extends keyof Deps>(name: Name, create: () => NoInfer<Deps[Name]>): Provider<Name> => ({
  name,
  get: once(create),
});

/**
 * Binds a use case to its dependencies. A handler names them once, in the list of providers.
 *
 * @example
 * const dependencies = [providers.clock, providers.links];
 * async function showLink(deps: DepsFrom<typeof dependencies>, request: PageRequest) { … }
 * export const handler = page({ name: "show-link", for: "link", run: inject(dependencies, showLink) });
 */
export const inject =
  <Providers extends readonly Provider[], Input, Output>(
    providers: Providers,
    useCase: (deps: DepsFrom<Providers>, input: Input) => Output,
  ) =>
  (input: Input): Output =>
    useCase(resolve(providers), input);

/** Creates the dependencies in a list of providers and returns them by name. */
const resolve = <Providers extends readonly Provider[]>(providers: Providers): DepsFrom<Providers> =>
  // @ts-expect-error -- `Object.fromEntries` loses the type of each entry.
  Object.fromEntries(providers.map(({ name, get }) => [name, get()]));

/** Defers an adapter that `create` imports, to keep its libraries out of the cold start. */
export function createAtFirstCall<Input, Output>(
  create: () => Promise<(input: Input) => Promise<Output>>,
): (input: Input) => Promise<Output> {
  const created = once(create);
  return async (input) => (await created())(input);
}
