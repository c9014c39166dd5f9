/*
 * A page that answers a form is fetched again by "Back" as if the form were sent again, and browsers ask for that.
 * Whoever goes on from here leaves its address in the history instead, and "Back" only looks at what stands there.
 */
const leave = () => history.replaceState(null, "", location.href);
addEventListener("formdata", leave);
addEventListener("click", ({ target }) => {
  if (target.closest("a")) leave();
});
