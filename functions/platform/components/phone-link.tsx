import { formatPhone } from "../forms/typed-values.rules.ts";

export const phoneHref = (phone: string): string => `tel:${phone.replaceAll(/[^\d+]/g, "")}`;

export const PhoneLink = ({ phone }: { readonly phone: string }) => (
  <a class="date" href={phoneHref(phone)}>
    {formatPhone(phone)}
  </a>
);
