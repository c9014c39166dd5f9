/** What the tour adds to the product's stylesheet, whose custom properties it uses. */
export const tourStyle = `
.ceremony.opening { margin-block-end: -3.2rem; padding-block: 2rem 5rem; }
.opening .lead { margin: 0; }
.opening .miniature { display: none; }
.tour { position: relative; overflow: hidden; }
.tour > .notice { margin-block: var(--pad) 0; }
.tour > iframe { display: block; inline-size: 100%; block-size: 7rem; margin-block-end: 0.5rem; border: 0; }
html:has(.tour-preparation), .tour-preparation { display: block; min-block-size: 0; background: none; }
.tour-preparation { font-size: var(--text-sm); }
.tour-preparation progress { display: block; }
.turn, .ending { margin: var(--pad) calc(var(--pad) * -1) 0; border-block-start: 1px solid var(--line); }
.card > .turn { display: grid; grid-template-columns: minmax(0, 1fr); margin-block-end: calc(var(--pad) * -1); }
.turn > div { padding: var(--pad); }
.ending { padding: var(--pad) var(--pad) 0; }
.turn h2, .ending h2 { margin-block: 0 0.3rem; font-size: var(--text-xl); }
.turn .acts { margin: 0; row-gap: 0; }
.inbox { background: var(--wash); }
.inbox > .card { margin: 0; }
.inbox .fold { margin-block-start: var(--step); font-size: var(--text-sm); }
.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(15rem, 100%), 1fr)); gap: var(--gap); }
.tiles .card { display: block; inline-size: 100%; block-size: 100%; margin: 0; padding-block: 1.1rem;
  text-align: start; text-decoration: none; cursor: pointer; }
.tiles .card:hover { border-color: var(--edge); }
.tiles .facts { display: block; }
.tour-bar, .tour-hint { --focus: var(--gold-light); background: #2a211d; color: var(--on-deep); font-size: var(--text-sm); }
.tour-bar .bar, #tools { display: flex; column-gap: 1rem; align-items: center; line-height: 1.2; overflow-wrap: normal; }
.tour-bar :is(a, .plain) { display: flex; align-items: center; min-block-size: var(--target); text-decoration: none; }
.tour-bar .bar > a:first-child { flex: 1 1 5rem; max-inline-size: max-content; margin-inline-end: auto; font-weight: 600;
  text-wrap: balance; }
.tour-bar [href="#tools"], .tour-bar + header .bar > form { display: none; }
.tour-bar .tour-note { display: block; padding-block: 0 0.5rem; font-size: var(--text-xs); line-height: 1.35; }
.tour-bar details.tour-note { margin-block: 0; padding-block: 0; border: 0; }
.tour-bar summary { --muted: var(--on-deep); color: inherit; font-size: inherit; }
.tour-bar dl { margin-block: 0 0.5rem; }
.tour-bar :is(dt, dd) { margin: 0; color: inherit; font-weight: 400; }
.tour-bar dd { margin-block-end: 0.375rem; font-weight: 600; }
.tour-note span { color: var(--gold-light); }
.tour-hint { margin-block: 0 var(--gap); padding: 0.8rem 1rem; border-radius: 0.5rem; }
.card > .tour-hint { margin-block-start: var(--step); }
.need > p.tour-hint:first-child { margin-block-end: 0.75rem; }
.tour-hint p { margin-block-end: var(--step); }
.tour-hint a { color: var(--gold-light); font-weight: 600; }
.ballot input:target, .need:target { scroll-margin-block-start: 55vh; }
/* A ballot opens at the ticked answer, so the bar that explains the tick would be out of sight.
   With large text, it would cover the ballot instead. */
@media (min-height: 32rem) {
  .tour-turn:has(.ballot input:target) .tour-bar { position: sticky; z-index: 3; inset-block-start: 0; }
}
.tour-bar p { flex: 1 1 0; margin: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.tour-bar :is(a, .plain):hover { color: var(--gold-light); }
@media (max-width: 59.99rem) {
  .tour-bar p, #tools:not(:target) { display: none; }
  .tour-bar [href="#tools"] { display: flex; }
  #tools { flex-basis: 100%; flex-wrap: wrap; order: 1; }
  .tour .track > li:not(.is-yours) .facts { display: none; }
  .tour .track > li:not(:last-child) { padding-block-end: 0.5rem; }
  .tour .track > li::before { display: none; }
  /* The introduction fills a phone's screen, so every later step would look like the first. */
  .tour-begun .opening :is(.over, .lead), .tour-begun .tour .track { display: none; }
  .tour-begun :is(.opening h1, .turn h2) { font-size: var(--text-lg); }
  .turn .acts { column-gap: 1rem; }
  .turn .acts .plain { font-size: var(--text-sm); }
  .tour-begun .ceremony.opening { padding-block: 1rem 3.6rem; }
  .tour-begun .track:first-child + :is(.turn, .ending) { margin-block-start: calc(var(--pad) * -1); border: 0; }
}
@media (min-width: 60rem) {
  main > .ceremony.opening { grid-template-columns: minmax(0, 1fr) 19rem; padding-block: 1.4rem 4rem; }
  .tour > iframe { block-size: 2.8rem; }
  .tour-note span { display: block; }
  .opening h1 { max-inline-size: 44rem; }
  .opening .miniature { display: block; margin-inline-end: 1rem; rotate: 2deg; }
  .card > .turn { grid-template-columns: minmax(0, 5fr) minmax(0, 6fr); }
  /* The answer is prepared, so its button need not wait at the end of the page. */
  .tour-turn { padding-block-end: 5rem; }
  .tour-turn main :is(form .send, .confirm > .acts) { position: fixed; z-index: 3; inset: auto 0 0; display: flex;
    flex-direction: row-reverse; margin: 0; padding: 0.7rem max(1rem, 50vw - 35rem);
    border-block-start: 1px solid var(--line); background: var(--paper); }
  /* Below the summary, the other answers would lie behind that button's bar. */
  .tour-turn .beside:not(.scoring) > .answer-side { position: static; grid-area: 1 / 2; max-block-size: none; }
  .tour-turn .send .button { inline-size: auto; }
  .ballot input:target { scroll-margin-block-start: calc(100vh - 6.5rem); }
}
@media print { .tour-bar, .tour-hint { display: none; } }
`;
