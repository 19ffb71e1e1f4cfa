// On a phone, shows each row of a table that does not fit as a block of labelled values.
{
  const narrow = matchMedia("screen and (max-width: 40rem)");
  const fit = (root) => {
    const tables = [...root.querySelectorAll(".scroll > table.plain")];
    for (const table of tables) table.classList.remove("stacked");
    if (!narrow.matches) return;
    const wide = tables.filter((table) => table.offsetWidth > table.parentElement.clientWidth + 1);
    for (const table of wide) {
      const headings = [...(table.tHead?.rows[0]?.cells ?? [])].map((cell) => cell.textContent);
      for (const row of table.querySelectorAll("tbody > tr:not(.between)")) {
        for (const [at, cell] of [...row.cells].entries()) cell.dataset.label = headings[at] ?? "";
      }
      table.classList.add("stacked");
    }
  };
  narrow.addEventListener("change", () => fit(document));
  document.addEventListener("toggle", (event) => fit(event.target), true);
  fit(document);
}
