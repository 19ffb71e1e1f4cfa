// Adds filters to the tables, which also work without this script. It selects among the rows, columns
// and tables that cpcap has written, and never changes a cell or a total.
(() => {
  /** @type {PageData} */
  const data = JSON.parse(document.getElementById('data')?.textContent ?? '{}');
  if (!data.sheets?.length) return;

  /** @type {(root: ParentNode, selector: string) => HTMLElement} */
  const find = (root, selector) => /** @type {HTMLElement} */ (root.querySelector(selector));
  /** @type {<Copied extends Node>(node: Copied) => Copied} */
  const copy = (node) => /** @type {typeof node} */ (node.cloneNode(true));
  const openPanel = createPanel();

  // --- Filtering

  const filter = { machine: '', image: '', arch: '', class: '', region: '', usable: '', each: '' };
  const patterns = { machine: compilePattern(''), image: compilePattern('') };

  /** @param {Entry} entry */
  const matches = ({ name, machine, image, region, classification, architectures, isUnusable }) =>
    (machine === undefined || patterns.machine(name))
    && (image === undefined || [`${image} ${name}`, image, name].some(patterns.image))
    && (!filter.arch || !architectures || architectures.includes(filter.arch))
    && (!filter.class || !classification || classification === filter.class)
    && (!filter.region || !region || region === filter.region)
    && !(filter.usable && isUnusable);

  /**
   * Returns the visible rows or columns, split by name if groups are expanded.
   * @type {(lines: Line[]) => Line[]}
   */
  const select = (lines) => lines.flatMap(({ index, entries: all }) => {
    const visible = all.filter(matches);
    const groups = filter.each ? visible.map((entry) => [entry]) : [visible];
    return groups.filter((entries) => entries.length).map((entries) => ({ index, entries, isPartial: entries.length < all.length }));
  });

  // --- Drawing

  /**
   * Copies a heading, with only the matching names.
   * @type {(heading: HTMLElement, line: Line) => HTMLElement}
   */
  const drawHeading = (original, { entries, isPartial }) => {
    const heading = copy(original);
    if (!isPartial) return heading;
    find(heading, '.names').textContent = listNames(entries);
    const note = heading.querySelector('.note');
    if (note && entries[0].classification) note.textContent = entries[0].classification;
    return heading;
  };

  /** A longer table gets its other rows when the reader reaches them, so that filtering stays fast. */
  const CELLS_PER_BATCH = 4000;
  /** @type {(grid: Grid, cells?: number) => void} */
  const drawMore = ({ table, body, sides, shownRows, shownColumns }, cells = CELLS_PER_BATCH) => {
    const start = table.tBodies[0].rows.length;
    const count = Math.max(40, Math.ceil(cells / (sides + shownColumns.length)));
    for (const row of shownRows.slice(start, start + count)) {
      const [heading, ...others] = body[row.index].cells;
      table.tBodies[0].append(make('tr', {}, drawHeading(heading, row), ...others.slice(0, sides - 1).map(copy),
        ...shownColumns.map(({ index }) => copy(others[sides - 1 + index]))));
    }
  };

  /** @param {Grid} grid */
  const drawHead = (grid) => {
    const head = copy(grid.head);
    const last = head.rows[head.rows.length - 1];
    const headings = [...last.cells].slice(-grid.columns.length);
    for (const heading of headings) heading.remove();
    last.append(...grid.shownColumns.map((column) => drawHeading(headings[column.index], column)));
    let start = 0;
    for (const group of [...head.rows[0].cells].filter((cell) => cell.matches('.group'))) {
      const end = start + group.colSpan;
      const span = grid.shownColumns.filter(({ index }) => index >= start && index < end).length;
      if (span) group.colSpan = span; else group.remove();
      start = end;
    }
    grid.table.tHead = head;
  };

  /** @param {Grid} grid */
  const draw = (grid) => {
    const { table, box, sides, totals } = grid;
    grid.shownRows = select(grid.rows);
    grid.shownColumns = select(grid.columns);
    const shown = JSON.stringify([grid.shownRows, grid.shownColumns]);
    if (shown === grid.drawn) return;
    grid.drawn = shown;
    drawHead(grid);
    table.tBodies[0].replaceChildren();
    drawMore(grid, Object.values(filter).some(Boolean) ? CELLS_PER_BATCH : Infinity);
    table.tFoot?.replaceChildren(make('tr', {}, ...totals.slice(0, sides).map(copy),
      ...grid.shownColumns.map(({ index }) => copy(totals[sides + index]))));
    box.scrollTo({ top: 0, left: 0, behavior: 'instant' });
    const first = table.tBodies[0].rows[0]?.cells[sides];
    if (grid.scope !== undefined && first) first.tabIndex = 0;
  };

  /** @type {Record<string, string[]>} */
  const NOUNS = { regions: ['image version', 'region'], volumeTypeAvailability: ['volume type', 'zone'], machineTypeAvailability: ['machine type', 'zone'] };
  /** @param {Line[][]} axes */
  const measure = (...axes) => axes.map((lines) => lines.flatMap((line) => line.entries).length).join(' × ');

  /**
   * Says what the filters hide. Returns an empty text if that is nothing.
   * @type {(grid: Grid, region: string, isRegional: boolean) => string}
   */
  const describeMatches = (grid, region, isRegional) => {
    const unoffered = filter.machine || !grid.shownRows.length ? grid.unoffered.filter(matches) : [];
    const [row, column] = NOUNS[grid.table.dataset.kind ?? ''] ?? ['machine type', 'image version'];
    const lacking = [!grid.shownRows.length && !unoffered.length && row, !grid.shownColumns.length && column].filter(Boolean);
    const shown = measure(grid.shownRows, grid.shownColumns);
    const all = measure(grid.rows, grid.columns);
    const sentences = unoffered.length ? [`Not offered in ${region}: ${listNames(unoffered)}.`] : [];
    if (lacking.length) sentences.push(`No ${lacking.join(' and no ')} matches the filters.`);
    else if (shown !== all && grid.shownRows.length) {
      const place = region && !isRegional ? ` in ${region}` : '';
      sentences.push(`Shown: ${shown}${place}, of ${all}. The totals include the hidden entries.`);
    }
    return sentences.join(' ');
  };

  // --- Selecting a cell

  /** @type {Record<string, number[]>} */
  const STEPS = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

  /** @type {(sheet: Sheet, grid: Grid, panels: Panels, scope: number) => void} */
  const explainCells = (sheet, grid, panels, scope) => {
    const { table, box, sides } = grid;
    table.classList.add('explained');
    table.setAttribute('role', 'grid');
    /**
     * Returns the cell at a row and column, or nothing for headings and totals.
     * @type {(row: number, column: number) => HTMLElement | undefined}
     */
    const cellAt = (row, column) => (column < 0 ? undefined : table.tBodies[0].rows[row]?.cells[sides + column]);
    /** @param {Event} event */
    const locate = ({ target }) => {
      const cell = target instanceof Element ? target.closest('td') : null;
      const line = cell?.closest('tr');
      if (!cell || line?.parentElement !== table.tBodies[0] || cell.cellIndex < sides) return null;
      return { cell, row: line.sectionRowIndex, column: cell.cellIndex - sides };
    };
    /** @param {{ cell: HTMLElement, row: number, column: number }} place */
    const open = ({ cell, row, column }) => {
      if (cell.matches('.unknown')) return;
      const region = sheet.region ?? filter.region;
      openPanel({ panels, scope, region, machines: grid.shownRows[row].entries, versions: grid.shownColumns[column].entries });
    };
    /** @param {HTMLElement} cell */
    const focus = (cell) => {
      table.querySelector('td[tabindex="0"]')?.setAttribute('tabindex', '-1');
      cell.tabIndex = 0;
      cell.focus({ preventScroll: true });
      cell.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
      // The headings and the totals cover the edges of the box.
      const [own, head, foot, side] = [cell, find(table, 'thead'), find(table, 'tfoot th'), find(cell.parentElement ?? table, 'th')]
        .map((element) => element.getBoundingClientRect());
      box.scrollBy(Math.min(own.left - side.right, 0), Math.min(own.top - head.bottom, 0) + Math.max(own.bottom - foot.top, 0));
    };
    table.addEventListener('click', (event) => {
      const place = locate(event);
      if (!place) return;
      focus(place.cell);
      open(place);
    });
    table.addEventListener('keydown', (event) => {
      const place = locate(event);
      if (!place) return;
      const step = STEPS[event.key];
      if (event.key === 'Enter' || event.key === ' ') open(place);
      else if (step) focus(cellAt(place.row + step[0], place.column + step[1]) ?? place.cell);
      else return;
      event.preventDefault();
    });
  };

  // --- The tables of the page and of its regions

  /**
   * Joins the elements of a table with its layout.
   * @type {(sheet: Sheet, element: HTMLElement, layout: Layout | null) => Sheet['views'][number]}
   */
  const createView = (sheet, element, layout) => {
    const table = element.querySelector('table');
    if (!layout || !table?.tHead) return { element };
    const { entries, panels } = data.profiles[sheet.profile];
    /** @param {number[][]} lines */
    const read = (lines) => lines.map((ids, index) => ({ index, entries: ids.map((id) => entries[id]) }));
    const totals = [...table.tFoot?.rows[0].cells ?? []];
    const box = find(element, '.scroll');
    /** @type {Grid} */
    const grid = {
      table,
      box,
      caption: box.ariaLabel ?? '',
      body: [...table.tBodies[0].rows],
      head: table.tHead,
      totals,
      sides: totals.length - layout.columns.length,
      rows: read(layout.rows),
      columns: read(layout.columns),
      unoffered: layout.unoffered.map((id) => entries[id]),
      scope: layout.scope,
      shownRows: [],
      shownColumns: [],
      drawn: '',
    };
    table.dataset.sheet = String(sheets.indexOf(sheet));
    box.addEventListener('scroll', () => {
      if (box.scrollTop + 2 * box.clientHeight > box.scrollHeight) drawMore(grid);
    });
    if (panels && layout.scope !== undefined) explainCells(sheet, grid, panels, layout.scope);
    return { element, grid };
  };

  /** @type {Sheet[]} */
  const sheets = data.sheets.map((sheet, index) => {
    const section = /** @type {HTMLElement} */ (find(document, `table[data-sheet="${index}"]`).closest('section'));
    return { ...sheet, section, note: make('p', { className: 'remark shown' }), views: [], current: 0 };
  });
  for (const sheet of sheets) {
    const element = find(sheet.section, '.layout');
    sheet.views.push(createView(sheet, element, sheet.layouts[0]));
    if (sheet.layouts[0]?.scope !== undefined) {
      element.before(make('p', { className: 'remark hint' }, 'Select a cell to see its reason and its provider images.'));
    }
    element.before(sheet.note);
  }

  /**
   * Shows the table of the selected region, with the entries that match the filters.
   * @param {Sheet} sheet
   */
  const updateSheet = (sheet) => {
    const region = sheet.regions.find(({ name }) => name === filter.region);
    const index = region?.layout ?? 0;
    if (!sheet.views[index]) {
      const template = sheet.section.querySelectorAll('template')[index - 1];
      sheet.views[index] = createView(sheet, find(document.importNode(template.content, true), 'div'), sheet.layouts[index]);
    }
    const { element, grid } = sheet.views[index];
    if (index !== sheet.current) sheet.views[sheet.current].element.replaceWith(element);
    sheet.current = index;
    element.hidden = Boolean(filter.region) && !region;
    let note = element.hidden ? `This table has no region ${filter.region}.` : '';
    if (grid && !element.hidden) {
      draw(grid);
      grid.box.hidden = !grid.shownRows.length || !grid.shownColumns.length;
      grid.box.ariaLabel = region?.caption ?? grid.caption;
      find(grid.table, 'caption').textContent = grid.box.ariaLabel;
      note = describeMatches(grid, sheet.region ?? filter.region, Boolean(region?.caption));
    }
    sheet.note.textContent = note;
    sheet.note.hidden = !note;
  };

  /** Returns the tables that are on the page now. */
  const listGrids = () => sheets.map((sheet) => sheet.views[sheet.current]).flatMap(({ element, grid }) => (grid && !element.hidden ? [grid] : []));

  // --- The filter form

  const form = make('form', { className: 'filters', role: 'search' });
  const status = make('output', {});
  /** @type {Map<keyof typeof filter, HTMLInputElement | HTMLSelectElement>} */
  const fields = new Map();
  /** @type {(name: keyof typeof filter, text: string, input: HTMLInputElement | HTMLSelectElement) => void} */
  const addField = (name, text, input) => {
    fields.set(name, input);
    input.name = name;
    form.append(input.type === 'checkbox' ? make('label', { className: 'check' }, input, text) : make('label', {}, text, input));
  };
  /** @param {(string | undefined)[]} values */
  const createSelect = (values) => make('select', {}, new Option('all', ''),
    ...[...new Set(values)].flatMap((value) => (value ? [new Option(value, value)] : [])));
  const createSearch = () => make('input', { type: 'search', placeholder: 'Filter by name' });

  const entries = data.profiles.flatMap((profile) => profile.entries);
  const machines = entries.filter((entry) => entry.machine !== undefined);
  if (machines.length) addField('machine', 'Machine type', createSearch());
  if (entries.some((entry) => entry.image)) addField('image', 'Image or version', createSearch());
  addField('arch', 'Architecture', createSelect((machines.length ? machines : entries).flatMap((entry) => entry.architectures)));
  addField('class', 'Classification', createSelect(entries.map((entry) => entry.classification)));
  addField('region', 'Region', createSelect(sheets.flatMap((sheet) => sheet.regions.map(({ name }) => name))));
  addField('usable', 'Usable only', make('input', { type: 'checkbox' }));
  addField('each', 'Expand groups', make('input', { type: 'checkbox' }));
  form.append(status);
  sheets[0].section.before(form);

  /** @type {(input: HTMLInputElement | HTMLSelectElement, value: string) => void} */
  const setField = (input, value) => {
    if (input instanceof HTMLSelectElement) {
      // A link can name a value that this page lacks.
      if (![...input.options].some((option) => option.value === value)) input.append(new Option(value, value));
      /** @type {HTMLElement} */ (input.parentElement).hidden = !value && input.options.length <= 2;
    }
    if (input instanceof HTMLInputElement && input.type === 'checkbox') input.checked = Boolean(value);
    else input.value = value;
  };
  const update = () => {
    for (const [name, input] of fields) {
      filter[name] = input.type === 'checkbox' ? (input.matches(':checked') ? '1' : '') : input.value;
    }
    patterns.machine = compilePattern(filter.machine);
    patterns.image = compilePattern(filter.image.replace(':', ' '));
    sheets.forEach(updateSheet);
    const [first] = listGrids();
    status.textContent = first ? `Shown: ${measure(first.shownRows, first.shownColumns)}` : 'Nothing is shown';
  };
  form.addEventListener('submit', (event) => event.preventDefault());
  form.addEventListener('input', () => {
    update();
    urlState.save(filter);
  });
  addEventListener('beforeprint', () => {
    for (const grid of listGrids()) drawMore(grid, Infinity);
  });
  urlState.subscribe((params) => {
    for (const [name, input] of fields) setField(input, params.get(name) ?? '');
    update();
  });
})();
