// Filters the list of Shoots by name or file.
{
  const shoots = [...document.querySelectorAll('details')].filter((element) => element.matches('.shoot'));
  const list = document.querySelector('.shoots');
  if (list && shoots.length > 1) {
    const input = make('input', { type: 'search', placeholder: 'Filter by name or file' });
    const status = make('output', {});
    const form = make('form', { className: 'filters', role: 'search' }, make('label', {}, 'Shoot', input), status);
    list.before(form);
    const names = shoots.map((shoot) => {
      const name = shoot.querySelector('.name')?.textContent ?? '';
      return [name, name.slice(name.indexOf('/') + 1), shoot.dataset.file ?? ''];
    });
    const apply = () => {
      const matches = compilePattern(input.value);
      for (const [at, shoot] of shoots.entries()) shoot.hidden = !names[at].some(matches);
      status.textContent = `Shown: ${shoots.filter((shoot) => !shoot.hidden).length} of ${shoots.length}`;
    };
    // A printed page cannot be expanded.
    addEventListener('beforeprint', () => {
      for (const shoot of shoots) shoot.open = true;
    });
    form.addEventListener('submit', (event) => event.preventDefault());
    input.addEventListener('input', () => {
      urlState.save({ shoot: input.value });
      apply();
    });
    urlState.subscribe((params) => {
      input.value = params.get('shoot') ?? '';
      apply();
    });
  }
}
