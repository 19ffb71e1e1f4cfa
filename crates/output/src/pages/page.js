// Adds filters and cell explanations to the tables, which also work without this script. The data
// is embedded in the page and is inserted only as text nodes.
'use strict';

/** Page state, stored in the URL fragment. A link to a section adds that to the state. */
const urlState = {
  params: new URLSearchParams(),
  read() {
    const has = !location.hash || location.hash.includes('=');
    if (has) this.params = new URLSearchParams(location.hash.slice(1));
    else if (this.params.size) this.save({ section: location.hash.slice(1) });
    return has;
  },
  save(values) {
    for (const [name, value] of Object.entries(values)) {
      if (value) this.params.set(name, value); else this.params.delete(name);
    }
    history.replaceState(null, '', `#${this.params}`);
  },
  /** Calls `apply` with the state now and whenever the fragment changes. */
  subscribe(apply) {
    addEventListener('hashchange', () => this.read() && apply(this.params));
    this.read();
    apply(this.params);
    document.getElementById(this.params.get('section'))?.scrollIntoView();
  },
};

(() => {
  const data = JSON.parse(document.getElementById('data').textContent);
  if (!data.tables) return;

  /** Creates an element. String children become text nodes. */
  const make = (name, properties = {}, ...children) => {
    const element = Object.assign(document.createElement(name), properties);
    element.append(...children);
    return element;
  };
  const range = (length) => Array.from({ length }, (_, at) => at);
  const distinct = (values) => [...new Set(values)];

  // --- The unfiltered tables

  /** Joins the original elements of a table with the data of its rows and columns. */
  const readSheet = (table, { rows, columns }, properties) => {
    const body = [...table.tBodies[0].rows];
    const headings = [...table.tHead.rows[table.tHead.rows.length - 1].cells];
    const box = table.closest('.scroll');
    return {
      ...properties,
      table,
      /** The table and its legend. */
      elements: [box, ...(box.nextElementSibling?.matches('.legend') ? [box.nextElementSibling] : [])],
      kind: table.dataset.kind,
      sides: body[0].cells.length - columns.length,
      head: table.tHead.cloneNode(true),
      foot: table.tFoot.rows[0].cloneNode(true),
      rows: rows.map((row, index) => ({ ...row, index, line: body[index] })),
      columns: columns.map((column, index) => ({ ...column, index, heading: headings.at(index - columns.length) })),
    };
  };
  const sheets = [...document.querySelectorAll('table[data-sheet]')].map((table) => {
    const at = Number(table.dataset.sheet);
    const { file, document: number, table: displayed } = data.displayed.tables[at];
    const join = (axis) => displayed[axis].map((entry, index) => ({ ...entry, ...data.shown[at][axis][index] }));
    return readSheet(table, { rows: join('rows'), columns: join('columns') }, {
      profile: [file, number],
      reasons: data.reasons[at],
      regional: data.regional[at],
    });
  });
  if (!sheets.length) return;
  const main = sheets.find((sheet) => sheet.rows[0].machineTypes);

  /** The architecture, usability and regions of each machine type, by profile and name. */
  const machines = new Map();
  const machine = ({ profile }, name) => {
    const key = JSON.stringify([profile, name]);
    return machines.get(key) ?? machines.set(key, {}).get(key);
  };
  for (const sheet of sheets) {
    for (const row of sheet.rows.filter((row) => row.machineTypes)) {
      for (const name of row.names) Object.assign(machine(sheet, name), { architecture: row.architecture, usable: row.usable });
    }
    if (sheet.kind !== 'machineTypeAvailability') continue;
    for (const row of sheet.rows) {
      const regions = new Set(sheet.columns.filter((_, at) => row.cells[at]).map((column) => column.region));
      for (const name of row.names) Object.assign(machine(sheet, name), { regions, usable: row.usable });
    }
  }

  // --- Filtering

  const filter = { machine: '', image: '', arch: '', class: '', region: '', usable: false, each: false };
  /** Returns a test for a part of a name, or for a whole name if the query has `*` or `?`. */
  const compile = (query) => {
    const text = query.trim().replace(':', ' ');
    const source = text.replace(/[.+^${}()|[\]\\]/g, '\\$&').replace(/\*+/g, '.*').replaceAll('?', '.');
    const pattern = new RegExp(/[*?]/.test(text) ? `^${source}$` : source, 'i');
    return (name) => pattern.test(name);
  };
  const patterns = { machine: compile(''), image: compile('') };

  const matchesMachine = (sheet, name) => {
    const known = machine(sheet, name);
    return patterns.machine(name) && (!filter.arch || !known.architecture || known.architecture === filter.arch)
      && (!filter.usable || known.usable !== false) && (!filter.region || !known.regions || known.regions.has(filter.region));
  };
  const matchesVersion = (entry, name) => [`${entry.image} ${name}`, entry.image, name].some(patterns.image)
    && (!filter.class || !entry.classification || entry.classification === filter.class);

  /** Returns whether a version matches the architecture filter. Unknown values match. */
  const isOffered = ({ reasons }, column, at) => {
    const architectures = reasons?.architectures[reasons.versionGroups[reasons.columns[column.index][at]]] ?? [];
    return !filter.arch || !architectures.length || architectures.includes(filter.arch);
  };
  /** Returns whether a provider image row matches the architecture filter. */
  const matchesArchitecture = ({ architectures }) => !filter.arch || !architectures || architectures.includes(filter.arch);

  /** Returns the indexes of the row's names that match the filters. */
  const rowNames = (sheet, row) => range(row.names.length).filter((at) => {
    if (sheet.kind === 'regions') return matchesVersion(row, row.names[at]) && matchesArchitecture(row);
    if (sheet.kind === 'volumeTypeAvailability') return !filter.usable || row.usable;
    return matchesMachine(sheet, row.names[at]);
  });
  const columnNames = (sheet, column) => {
    if (sheet.kind === 'regions') return range(column.names.length).filter((at) => !filter.region || column.names[at] === filter.region);
    if (column.region !== undefined) return !filter.region || column.region === filter.region ? range(column.names.length) : [];
    return range(column.names.length).filter((at) => matchesVersion(column, column.names[at]) && isOffered(sheet, column, at));
  };
  const matchesNameless = (sheet, column) => (column.region !== undefined
    ? !filter.region || column.region === filter.region
    : sheet.kind === 'regions' || patterns.image(column.image));

  // --- Rendering

  const label = (names) => (names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')}, … (${names.length})`);

  /** Returns the visible rows or columns, split by name if groups are expanded. */
  const shown = (all, names, nameless) => all.flatMap((entry) => {
    if (!entry.names.length) return nameless(entry) ? [{ entry, at: [] }] : [];
    const at = names(entry);
    if (!at.length) return [];
    return filter.each ? at.map((one) => ({ entry, at: [one] })) : [{ entry, at }];
  });

  /** Updates a cloned heading to list only the matching names. */
  const relabel = (heading, { entry, at }) => {
    if (at.length === entry.names.length) return heading;
    heading.querySelector('.names').textContent = label(at.map((one) => entry.names[one]));
    const note = heading.querySelector('.note');
    if (note && entry.classification) note.textContent = at.length > 1 ? `${at.length} ${entry.classification}` : entry.classification;
    return heading;
  };

  const counts = (cell) => cell.dataset.counts !== '0';
  const totalCell = (pairs) => {
    const some = pairs.filter(([cell]) => counts(cell)).reduce((sum, [, names]) => sum + names, 0);
    return { textContent: `${some} of ${pairs.reduce((sum, [, names]) => sum + names, 0)}`, className: some ? 'count' : 'count none' };
  };

  const sum = (views) => views.reduce((total, { at }) => total + Math.max(at.length, 1), 0);
  const kinds = { regions: ['image version', 'region'], volumeTypeAvailability: ['volume type', 'zone'], machineTypeAvailability: ['machine type', 'zone'] };
  /** Shows above a filtered table how many entries match. */
  const updateMatchCount = (sheet) => {
    sheet.note ??= make('p', { className: 'remark shown' });
    const [rows, columns] = [sum(sheet.shownRows), sum(sheet.shownColumns)];
    const all = [sheet.rows, sheet.columns].map((views) => views.reduce((total, { names }) => total + Math.max(names.length, 1), 0));
    const [row, column] = kinds[sheet.kind] ?? ['machine type', 'image version'];
    const lacking = [!rows && row, !columns && column].filter(Boolean);
    sheet.note.textContent = lacking.length ? `No ${lacking.join(' and no ')} matches the filters.` : `Shown: ${rows} × ${columns}, of ${all[0]} × ${all[1]}`;
    sheet.note.hidden = rows === all[0] && columns === all[1];
    if (!sheet.note.isConnected) sheet.table.closest('.scroll').before(sheet.note);
  };

  /** A longer table gets its other rows when the reader reaches them, so that filtering stays fast. */
  const CELLS_PER_BATCH = 4000;
  const sourceCell = (sheet, row, column) => row.entry.line.cells[sheet.sides + column.entry.index];
  const drawRow = (sheet, row) => {
    const { sides, shownColumns: columns } = sheet;
    const cells = columns.map((column) => sourceCell(sheet, row, column).cloneNode(true));
    const labels = range(sides).map((at) => row.entry.line.cells[at].cloneNode(true));
    relabel(labels[0], row);
    Object.assign(labels.at(-1), totalCell(columns.map((column, at) => [cells[at], Math.max(column.at.length, 1)])));
    return make('tr', {}, ...labels, ...cells);
  };
  const drawMore = (sheet, cells = CELLS_PER_BATCH) => {
    const body = sheet.table.tBodies[0];
    const count = Math.max(40, Math.ceil(cells / (sheet.sides + sheet.shownColumns.length)));
    for (const row of sheet.shownRows.slice(body.rows.length, body.rows.length + count)) body.append(drawRow(sheet, row));
  };

  const draw = (sheet) => {
    const rows = shown(sheet.rows, (row) => rowNames(sheet, row), () => true);
    const columns = shown(sheet.columns, (column) => columnNames(sheet, column), (column) => matchesNameless(sheet, column));
    Object.assign(sheet, { shownRows: rows, shownColumns: columns });
    const { table, sides } = sheet;

    const head = sheet.head.cloneNode(true);
    const groups = [...head.querySelectorAll('.group')];
    const last = head.rows[head.rows.length - 1];
    [...last.cells].slice(groups.length ? 0 : sides).forEach((cell) => { cell.remove(); });
    last.append(...columns.map((column) => relabel(column.entry.heading.cloneNode(true), column)));
    let start = 0;
    for (const group of groups) {
      const end = start + group.colSpan;
      const span = columns.filter(({ entry }) => entry.index >= start && entry.index < end).length;
      if (span) group.colSpan = span; else group.remove();
      start = end;
    }
    table.tHead.replaceWith(head);

    table.tBodies[0].replaceChildren();
    drawMore(sheet, filter.each ? CELLS_PER_BATCH : Infinity);
    const weights = new Map();
    for (const { entry, at } of rows) weights.set(entry, (weights.get(entry) ?? 0) + at.length);
    const foot = make('tr', {}, ...[...sheet.foot.cells].slice(0, sides).map((cell) => cell.cloneNode(true)));
    foot.append(...columns.map((column) => make('td',
      totalCell([...weights].map(([entry, names]) => [sourceCell(sheet, { entry }, column), names])))));
    table.tFoot.replaceChildren(foot);
    table.closest('.scroll').hidden = !rows.length || !columns.length;
    updateMatchCount(sheet);
    const first = table.tBodies[0].rows[0]?.cells[sides];
    if (sheet.reasons && first) first.tabIndex = 0;
  };

  // --- Cell explanations

  const panel = make('dialog', { id: 'reasons' });
  document.body.append(panel);
  // A click on the backdrop has the dialog as its target, and so has one on the dialog's padding.
  panel.addEventListener('click', (event) => {
    if (event.target === panel && event.clientX < panel.getBoundingClientRect().left) panel.close();
  });

  /** Converts text to nodes, turning backtick spans into code elements. */
  const prose = (text) => text.split('\n').flatMap((line, at) => [
    ...(at ? [make('br')] : []),
    ...line.split(/`([^`]+)`/).map((part, odd) => (odd % 2 ? make('code', {}, part) : part)),
  ]);
  const span = (reasons, at) => {
    const text = reasons.texts[at];
    return typeof text === 'string' ? prose(text) : [make('span', { className: text[1] }, ...prose(text[0]))];
  };
  const block = (reasons, { p, t }) => {
    if (p) return make('p', { className: p[0] ? `in${p[0]}` : '' }, ...p[1].flatMap((at) => span(reasons, at)));
    const line = (cells, head) => make('tr', {}, ...cells.map((at, first) => make(head || !first ? 'th' : 'td',
      head || !first ? { scope: head ? 'col' : 'row' } : {}, ...span(reasons, at))));
    return make('div', { className: 'scroll', tabIndex: 0 }, make('table', { className: 'plain' },
      make('thead', {}, line(reasons.lines[t[0]], true)), make('tbody', {}, ...t.slice(1).map((row) => line(reasons.lines[row], false)))));
  };

  /** Renders the provider images of a version by region. */
  const artifacts = (reasons, machineType, version) => {
    const outcome = reasons.outcomes[reasons.machineGroups[machineType]]?.[version];
    const pieces = reasons.artifacts[version]?.[outcome] ?? [];
    const rows = range(pieces.length / 2).map((at) => {
      const [what, regions] = [pieces[2 * at], reasons.regionNames[pieces[2 * at + 1]]];
      return make('tr', {}, make('th', { scope: 'row' }, regions),
        make('td', {}, ...(typeof what === 'string' ? [make('span', { className: 'green' }, `${reasons.sign} `), what] : span(reasons, what))));
    });
    return make('div', { className: 'scroll', tabIndex: 0 }, make('table', { className: 'plain' },
      make('thead', {}, make('tr', {}, ...reasons.headings.map((text) => make('th', { scope: 'col' }, text)))),
      make('tbody', {}, ...rows)));
  };

  const explain = (sheet, row, column, compatible) => {
    const { reasons } = sheet;
    const machineTypes = row.at.map((at) => reasons.rows[row.entry.index][at]);
    const versions = column.at.map((at) => reasons.columns[column.entry.index][at]);
    const machineName = (position) => row.entry.names[reasons.rows[row.entry.index].indexOf(position)];
    const versionName = (position) => column.entry.names[reasons.columns[column.entry.index].indexOf(position)];
    const documentOf = (a, b) => reasons.pairs[reasons.machineGroups[a]][reasons.versionGroups[b]];
    const all = machineTypes.flatMap((a) => versions.map((b) => ({ a, b, document: documentOf(a, b) })));
    const body = reasons.unexplained ? [make('p', {}, ...prose(reasons.unexplained))] : [];
    const documents = reasons.unexplained ? [] : distinct(all.map((pair) => pair.document));
    for (const document of documents) {
      const pairs = all.filter((pair) => pair.document === document);
      const machineNames = distinct(pairs.map(({ a }) => machineName(a)));
      const versionNames = distinct(pairs.map(({ b }) => versionName(b)));
      if (documents.length > 1) body.push(make('h3', {}, `${label(machineNames)} × ${column.entry.image} ${label(versionNames)}`));
      body.push(...reasons.documents[document].map((at) => block(reasons, reasons.blocks[at])));
    }
    if (reasons.unknown) body.push(make('p', {}, ...prose(reasons.unknown)));
    else if (compatible) {
      body.push(make('h3', {}, 'Provider images'), ...versions.map((version, at) => make('details', { open: !at },
        make('summary', {}, `${column.entry.image} ${versionName(version)}`), artifacts(reasons, machineTypes[0], version))));
    }
    const close = make('button', { type: 'button', className: 'close' }, 'Close');
    close.addEventListener('click', () => panel.close());
    const [rowLabel, columnLabel] = [row, column].map((view) => label(view.at.map((at) => view.entry.names[at])));
    const heading = make('h2', { id: 'reasons-heading' }, `${rowLabel} × ${column.entry.image} ${columnLabel}`);
    panel.setAttribute('aria-labelledby', heading.id);
    panel.replaceChildren(close, heading, ...body);
    panel.showModal();
    panel.scrollTop = 0;
  };

  /** Returns a cell's visible row and column, or null for headings and totals. */
  const cellPosition = (sheet, cell) => {
    const line = cell?.parentElement;
    if (line?.parentElement !== sheet.table.tBodies[0] || cell.cellIndex < sheet.sides) return null;
    return { row: line.sectionRowIndex, column: cell.cellIndex - sheet.sides };
  };
  const open = (sheet, cell) => {
    const place = cellPosition(sheet, cell);
    if (place && !cell.classList.contains('unknown')) explain(sheet, sheet.shownRows[place.row], sheet.shownColumns[place.column], counts(cell));
  };
  const steps = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };
  const listen = (sheet) => {
    const { table } = sheet;
    const box = table.closest('.scroll');
    box.addEventListener('scroll', () => {
      if (box.scrollTop + 2 * box.clientHeight > box.scrollHeight) drawMore(sheet);
    });
    if (!sheet.reasons) return;
    table.classList.add('explained');
    table.setAttribute('role', 'grid');
    const focus = (cell) => {
      const before = table.querySelector('td[tabindex="0"]');
      if (before) before.tabIndex = -1;
      cell.tabIndex = 0;
      cell.focus({ preventScroll: true });
      cell.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
      // The headings and the totals cover the edges of the box.
      const [own, head, foot, side] = [cell, table.tHead, table.tFoot.rows[0].cells[0], cell.parentElement.cells[0]]
        .map((element) => element.getBoundingClientRect());
      box.scrollBy(Math.min(own.left - side.right, 0), Math.min(own.top - head.bottom, 0) + Math.max(own.bottom - foot.top, 0));
    };
    table.addEventListener('click', (event) => {
      const cell = event.target.closest('td');
      if (!cellPosition(sheet, cell)) return;
      focus(cell);
      open(sheet, cell);
    });
    table.addEventListener('keydown', (event) => {
      const cell = event.target.closest('td');
      const place = cellPosition(sheet, cell);
      if (!place) return;
      const step = steps[event.key];
      if (event.key === 'Enter' || event.key === ' ') open(sheet, cell);
      else if (step) {
        const next = table.tBodies[0].rows[place.row + step[0]]?.cells[cell.cellIndex + step[1]];
        if (cellPosition(sheet, next)) focus(next);
      } else return;
      event.preventDefault();
    });
  };

  // --- Regions

  /** The table that stands for each of `sheets`: that of the selected region, if it has its own. */
  const active = new Map(sheets.map((sheet) => [sheet, sheet]));
  const selectRegion = (sheet) => {
    const at = sheet.regional.findIndex(({ regions }) => regions.includes(filter.region));
    const previous = active.get(sheet);
    const regional = sheet.regional[at];
    if (regional && !regional.sheet) {
      const template = previous.table.closest('section').querySelectorAll('template')[at];
      const table = document.importNode(template.content, true).querySelector('table');
      table.dataset.sheet = sheet.table.dataset.sheet;
      const reasons = sheet.reasons && { ...sheet.reasons, ...regional.axes };
      regional.sheet = readSheet(table, regional.shown, { profile: sheet.profile, reasons });
      listen(regional.sheet);
    }
    const next = regional?.sheet ?? sheet;
    if (next !== previous) {
      previous.elements[0].before(...next.elements);
      for (const element of [...previous.elements, previous.note]) element?.remove();
      active.set(sheet, next);
    }
    return next;
  };

  // --- The filter form

  const status = make('output', {});
  const fields = {};
  const field = (name, text, input) => {
    fields[name] = input;
    input.name = name;
    return input.type === 'checkbox' ? make('label', { className: 'check' }, input, text) : make('label', {}, text, input);
  };
  const choice = (values) => make('select', {}, make('option', { value: '' }, 'all'),
    ...values.map((value) => make('option', { value }, value)));
  const form = make('form', { className: 'filters' });
  form.setAttribute('role', 'search');
  const offer = (values, name, text) => values.length > 1 && form.append(field(name, text, choice(values)));
  const all = (get) => distinct(sheets.flatMap(get)).filter(Boolean);
  if (machines.size) form.append(field('machine', 'Machine type', make('input', { type: 'search', placeholder: 'Filter by name' })));
  const images = all((sheet) => [...sheet.rows, ...sheet.columns].map((entry) => entry.image));
  if (images.length) form.append(field('image', 'Image or version', make('input', { type: 'search', placeholder: 'Filter by name' })));
  offer([...new Set([...machines.values()].map((known) => known.architecture))].filter(Boolean), 'arch', 'Architecture');
  offer(all((sheet) => [...sheet.rows, ...sheet.columns].map((entry) => entry.classification)), 'class', 'Classification');
  offer(all((sheet) => sheet.columns.flatMap((column) => (sheet.kind === 'regions' ? column.names : column.region))), 'region', 'Region');
  form.append(field('usable', 'Usable only', make('input', { type: 'checkbox' })),
    field('each', 'Expand groups', make('input', { type: 'checkbox' })), status);
  sheets[0].table.closest('section').before(form);

  const update = () => {
    Object.assign(patterns, { machine: compile(filter.machine), image: compile(filter.image) });
    sheets.map(selectRegion).forEach(draw);
    const first = active.get(main ?? sheets[0]);
    status.textContent = `Shown: ${sum(first.shownRows)} × ${sum(first.shownColumns)}`;
  };
  const read = (params) => {
    for (const [name, input] of Object.entries(fields)) {
      if (input.type === 'checkbox') input.checked = filter[name] = params.has(name);
      else filter[name] = input.value = params.get(name) ?? '';
    }
    update();
  };
  form.addEventListener('submit', (event) => event.preventDefault());
  form.addEventListener('input', () => {
    for (const [name, input] of Object.entries(fields)) {
      filter[name] = input.type === 'checkbox' ? input.checked : input.value;
    }
    urlState.save(Object.fromEntries(Object.keys(fields).map((name) => [name, filter[name] === true ? '1' : filter[name]])));
    update();
  });
  sheets.forEach(listen);
  for (const { elements } of sheets.filter((sheet) => sheet.reasons)) {
    elements[0].before(make('p', { className: 'remark hint' }, 'Select a cell to see its reason and its provider images.'));
  }
  addEventListener('beforeprint', () => {
    for (const sheet of active.values()) drawMore(sheet, Infinity);
  });
  urlState.subscribe(read);
})();
