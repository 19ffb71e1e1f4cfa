// Filters the list of Shoots by name or file.
{
  const shoots = [...document.querySelectorAll(".shoot")];
  const list = document.querySelector(".shoots");
  if (list && shoots.length > 1) {
    const form = document.createElement("form");
    form.className = "filters";
    form.setAttribute("role", "search");
    const label = document.createElement("label");
    const input = document.createElement("input");
    Object.assign(input, { type: "search", placeholder: "Filter by name or file" });
    label.append("Shoot", input);
    const status = document.createElement("output");
    form.append(label, status);
    list.before(form);
    const headings = shoots.map((shoot) => shoot.querySelector("h3").textContent.toLowerCase());
    const apply = () => {
      const part = input.value.trim().toLowerCase();
      let shown = 0;
      for (const [at, shoot] of shoots.entries()) {
        shoot.hidden = !headings[at].includes(part);
        shown += shoot.hidden ? 0 : 1;
      }
      status.textContent = `Shown: ${shown} of ${shoots.length}`;
    };
    // A printed page cannot be expanded.
    addEventListener("beforeprint", () => {
      for (const shoot of shoots) shoot.open = true;
    });
    form.addEventListener("submit", (event) => event.preventDefault());
    input.addEventListener("input", () => {
      urlState.save({ shoot: input.value });
      apply();
    });
    urlState.subscribe((params) => {
      input.value = params.get("shoot") ?? "";
      apply();
    });
  }
}
