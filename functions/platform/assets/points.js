/* Keeps the appraised total current, and shows a reason's field as soon as the points require one. */
document.querySelectorAll(".points").forEach((table) => {
  const update = () => {
    let total = 0;
    for (const input of table.querySelectorAll("[data-needs-reason]")) {
      const points = Number.parseInt(input.value, 10);
      const row = input.closest("tr").nextElementSibling;
      const reason = row.querySelector("textarea");
      const isRequired = input.dataset.needsReason.split(" ").includes(String(points));
      row.hidden = !isRequired && reason.value === "" && reason !== document.activeElement;
      total += points;
    }
    table.querySelector("output").value = Number.isNaN(total) ? "–" : total;
  };
  table.addEventListener("input", update);
  // By then draft.js has restored what was typed.
  addEventListener("pageshow", update);
});
