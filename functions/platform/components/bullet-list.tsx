import type { Child } from "hono/jsx";

export const BulletList = ({ items }: { readonly items: readonly Child[] }) => (
  <ul>
    {items.map((item) => (
      <li>{item}</li>
    ))}
  </ul>
);
