// Adds zoom buttons to calendars, and keeps bar labels visible while scrolling.
for (const calendar of document.querySelectorAll(".calendar")) {
  const section = calendar.closest("section");
  const scroll = calendar.querySelector(".cal-scroll");
  const chart = calendar.querySelector(".cal-chart");
  const axis = calendar.querySelector(".cal-axis");
  const dates = axis.querySelector("svg");
  const moves = section.querySelector(".cal-moves");
  const zoom = section.querySelector(".cal-zoom");
  const [shownName, movesName] = [`${section.id}-days`, `${section.id}-moves`];
  const days = Number(chart.dataset.days);
  const now = Number.parseFloat(chart.dataset.now) / 100;

  const words = [...chart.querySelectorAll(".cal-word")].map((word) => ({
    word,
    bar: word.parentNode.querySelector(".cal-stage"),
    length: word.getComputedTextLength(),
  }));
  /** Moves each label to the visible start of its bar, and hides it if it does not fit. */
  const fit = () => {
    const edge = scroll.getBoundingClientRect().left;
    const bars = words.map(({ bar }) => bar.getBoundingClientRect());
    for (const [at, { word, length }] of words.entries()) {
      const hidden = Math.max(0, edge - bars[at].left);
      word.setAttribute("transform", `translate(${hidden} 0)`);
      word.classList.toggle("narrow", length + 10 > bars[at].width - hidden);
    }
  };
  /** Scrolls the separate, sticky axis along with the chart. */
  const align = () => {
    axis.scrollLeft = scroll.scrollLeft;
    fit();
  };
  const show = (shown) => {
    const times = shown ? Math.max(1, days / shown) : 1;
    for (const drawing of [chart, dates]) drawing.setAttribute("width", `${times * 100}%`);
    const pixels = chart.clientWidth / days;
    calendar.classList.toggle("quarters", pixels * 91 > 36);
    calendar.classList.toggle("months", pixels * 30 > 36);
    scroll.scrollLeft = now * chart.clientWidth - scroll.clientWidth / 4;
    align();
    for (const button of zoom.querySelectorAll("button")) {
      button.setAttribute("aria-pressed", String(Number(button.dataset.days) === shown));
    }
  };

  for (const button of zoom.querySelectorAll("button")) {
    const shown = Number(button.dataset.days);
    button.hidden = shown >= days;
    button.addEventListener("click", () => {
      show(shown);
      urlState.save({ [shownName]: String(shown) });
    });
  }
  scroll.addEventListener("scroll", align);
  moves?.addEventListener("change", () => urlState.save({ [movesName]: moves.checked && "1" }));
  zoom.hidden = false;
  urlState.subscribe((params) => {
    if (moves) moves.checked = params.has(movesName);
    const offered = [...zoom.querySelectorAll("button:not([hidden])")].map((button) => button.dataset.days);
    const shown = params.get(shownName);
    show(offered.includes(shown) ? Number(shown) : days > 1200 ? 1096 : 0);
  });
  addEventListener("resize", fit);
}
