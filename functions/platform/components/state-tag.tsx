/** The name of a status icon. Each has one meaning on all pages and always appears beside text. */
export type IconName = keyof typeof iconPaths;

const iconPaths = {
  tick: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1Zm-1 9.8L3.9 7.7l1.2-1.2L7 8.4l4-4 1.2 1.2Z",
  check: "M6.3 12.4 1.9 8l1.4-1.4 3 3 6.4-6.4 1.4 1.4Z",
  dot: "M8 3a5 5 0 1 0 0 10A5 5 0 0 0 8 3Z",
  ring: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1Zm0 2a5 5 0 1 1 0 10A5 5 0 0 1 8 3Z",
  half: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1Zm0 2v10A5 5 0 0 1 8 3Z",
  cross:
    "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1ZM5.5 4.3 8 6.8l2.5-2.5 1.2 1.2L9.2 8l2.5 2.5-1.2 1.2L8 9.2l-2.5 2.5-1.2-1.2L6.8 8 4.3 5.5Z",
  back: "M6.5 2.5 7.8 3.8 5.6 6H10a4 4 0 0 1 0 8H5v-2h5a2 2 0 0 0 0-4H5.6l2.2 2.2-1.3 1.3L2 7Z",
  alert: "M8 1 15.5 14.5H.5Zm-.9 4.8v4.2h1.8V5.8Zm0 5.3v1.8h1.8v-1.8Z",
  pause: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1ZM5.2 5h2v6h-2Zm3.6 0h2v6h-2Z",
  info: "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1Zm-.9 3h1.8v1.8H7.1Zm0 3h1.8v5H7.1Z",
  page: "M3 1h6.5L13 4.5V15H3Zm2.2 6v1.4h5.6V7Zm0 3v1.4h5.6V10Z",
  search: "M7 1a6 6 0 1 0 3.5 10.9l3.1 3.1 1.4-1.4-3.1-3.1A6 6 0 0 0 7 1Zm0 2a4 4 0 1 1 0 8 4 4 0 0 1 0-8Z",
};

/** An SVG icon in the current text colour, hidden from screen readers. */
export const Icon = ({ name }: { readonly name: IconName }) => (
  <svg class="shape" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
    <path fill-rule="evenodd" d={iconPaths[name]} />
  </svg>
);

/** A status badge with an icon and text, so that it does not rely on colour. */
export const StateTag = ({ shape, text }: { readonly shape: IconName; readonly text: string }) => (
  <span class={`tag is-${shape}`}>
    <Icon name={shape} />
    {text}
  </span>
);
