// A page with several upload forms loads this more than once, so it declares nothing global.
(() => {
  const listPending = (page) =>
    Array.from(page.querySelectorAll("[data-pending]"), ({ dataset }) => dataset.pending).join();

  /** With the query of an upload, the page shows that upload's outcome. */
  const uploadQuery = new URLSearchParams(location.search).has("sent") ? location.search : "";

  /** Reloads the page once a check has finished, unless that would interrupt the user. */
  const watchPendingUploads = async () => {
    // The reply to a refused form shows its input again.
    let isInUse = document.querySelector("[role=alert] [data-pending]") !== null;
    addEventListener("input", () => (isInUse = true));
    // While the camera or the file picker is open, the input has no file yet.
    addEventListener("click", ({ target }) => (isInUse ||= target.type === "file"));
    // About 15 minutes in all.
    for (let seconds = 3; seconds < 43; seconds += 1) {
      await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
      // Without a connection, the next round tries again.
      const html = await fetch(location.pathname)
        .then((response) => (response.ok ? response.text() : ""))
        .catch(() => "");
      if (isInUse) return;
      if (html && listPending(new DOMParser().parseFromString(html, "text/html")) !== listPending(document))
        return location.replace(location.pathname + uploadQuery);
    }
  };
  void watchPendingUploads();
})();
