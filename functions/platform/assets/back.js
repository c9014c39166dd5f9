/*
 * Going back to a page that was the response to a POST makes the browser ask to resubmit the form.
 * Replacing the history entry before leaving turns that navigation into a GET of the same URL.
 */
const replaceHistoryEntry = () => history.replaceState(null, "", location.href);
addEventListener("formdata", replaceHistoryEntry);
// For leaving by the address bar, or by opening an emailed link in the same tab.
addEventListener("beforeunload", replaceHistoryEntry);
addEventListener("click", ({ target }) => {
  if (target.closest("a")) replaceHistoryEntry();
});
