// The panel that explains a cell. All its statements are looked up in the page's data.

/** @returns {(subject: PanelSubject) => void} A function that opens the panel. */
function createPanel() {
  const panel = make('dialog', { id: 'reasons' });
  panel.setAttribute('aria-labelledby', 'reasons-heading');
  document.body.append(panel);
  // A click on the backdrop has the dialog as its target, and so has one on the dialog's padding.
  panel.addEventListener('click', (event) => {
    if (event.target === panel && event.clientX < panel.getBoundingClientRect().left) panel.close();
  });

  // An open panel has an entry in the history, so that Back closes it.
  let isGoingBack = false;
  const addToHistory = () => {
    if (!history.state?.isPanel) history.pushState({ isPanel: true }, '');
  };
  panel.addEventListener('close', () => {
    if (panel.open || isGoingBack || !history.state?.isPanel) return;
    isGoingBack = true;
    history.back();
  });
  addEventListener('popstate', () => {
    if (!isGoingBack) panel.close();
    else if (panel.open) addToHistory();
    isGoingBack = false;
  });

  /**
   * Converts text to nodes, turning backtick spans into code elements.
   * @param {string} text
   */
  const prose = (text) => text.split('\n').flatMap((line, at) => [
    ...(at ? [make('br', {})] : []),
    ...line.split(/`([^`]+)`/).map((part, odd) => (odd % 2 ? make('code', {}, part) : part)),
  ]);

  /** @type {(panels: Panels, index: number) => (Node | string)[]} */
  const renderText = (panels, index) => {
    const text = panels.texts[index];
    return typeof text === 'string' ? prose(text) : [make('span', { className: text[1] }, ...prose(text[0]))];
  };

  /** @param {(Node | string)[][][]} rows The first one has the headings. */
  const renderTable = ([headings, ...rows]) => {
    const head = make('tr', {}, ...headings.map((cell) => make('th', { scope: 'col' }, ...cell)));
    const body = rows.map(([first, ...cells]) => make('tr', {},
      make('th', { scope: 'row' }, ...first), ...cells.map((cell) => make('td', {}, ...cell))));
    return make('div', { className: 'scroll', tabIndex: 0 },
      make('table', { className: 'plain' }, make('thead', {}, head), make('tbody', {}, ...body)));
  };

  /** @type {(panels: Panels, index: number) => HTMLElement} */
  const renderBlock = (panels, index) => {
    const block = panels.blocks[index];
    if ('t' in block) return renderTable(block.t.map((line) => panels.lines[line].map((text) => renderText(panels, text))));
    const [indent, texts] = block.p;
    return make('p', { className: indent ? `in${indent}` : '' }, ...texts.flatMap((text) => renderText(panels, text)));
  };

  /**
   * Returns the indexes of the explanation and the provider images of a pair.
   * @param {PanelSubject} subject
   * @param {Entry} machine
   * @param {Entry} version
   */
  const lookUp = ({ panels, scope }, { machine = -1 }, { version = -1 }) => {
    const { groups, documents } = panels.scopes[scope];
    return {
      explanation: documents[groups[machine] ?? -1]?.[version] ?? -1,
      outcome: panels.outcomes[panels.scopes[0].groups[machine] ?? -1]?.[version] ?? -1,
    };
  };

  /**
   * Renders the lifecycle of a version, and its provider images in the subject's region.
   * @type {(subject: PanelSubject, machine: Entry, entry: Entry, open: boolean) => HTMLElement}
   */
  const renderVersion = (subject, machine, entry, open) => {
    const { panels, region } = subject;
    const version = entry.version ?? -1;
    const elements = panels.artifacts[version]?.[lookUp(subject, machine, entry).outcome] ?? [];
    const rows = [];
    for (let at = 0; at < elements.length; at += 2) {
      const result = elements[at];
      const { label, names } = panels.regionSets[Number(elements[at + 1])];
      if (region && !names.includes(region)) continue;
      rows.push([[region || label], typeof result === 'string' ? [result] : renderText(panels, result)]);
    }
    const title = prose(`${entry.image} ${entry.name}: ${panels.lifecycles[version]}`);
    if (!rows.length) return make('p', {}, ...title);
    return make('details', { open }, make('summary', {}, ...title), renderTable([[['Region'], ['Provider image']], ...rows]));
  };

  /** @param {{ machines: Entry[], versions: Entry[] }} pairs */
  const describePairs = ({ machines, versions }) => `${listNames(machines)} × ${versions[0].image} ${listNames(versions)}`;

  /**
   * Splits the pairs of a cell into those that have the same texts.
   * @param {PanelSubject} subject
   */
  const listParts = (subject) => {
    const groups = Map.groupBy(subject.machines,
      (machine) => JSON.stringify(subject.versions.map((version) => lookUp(subject, machine, version))));
    return [...groups.values()].flatMap((machines) => {
      const explanations = Map.groupBy(subject.versions, (version) => lookUp(subject, machines[0], version).explanation);
      return [...explanations].map(([explanation, versions]) => ({ machines, versions, explanation }));
    });
  };

  return (subject) => {
    const { panels, region } = subject;
    const parts = listParts(subject);
    const body = parts.map((part) => make('div', { className: 'part' },
      ...(parts.length > 1 ? [make('h3', {}, describePairs(part))] : []),
      ...(panels.documents[part.explanation] ?? []).map((block) => renderBlock(panels, block)),
      ...part.versions.map((version, at) => renderVersion(subject, part.machines[0], version, !at))));
    const close = make('button', { type: 'button', className: 'close' }, 'Close');
    close.addEventListener('click', () => panel.close());
    const heading = make('h2', { id: 'reasons-heading' }, describePairs(subject), region ? ` in ${region}` : '');
    panel.replaceChildren(close, heading, ...body, ...panels.notes.map((note) => make('p', {}, ...prose(note))));
    panel.showModal();
    panel.scrollTop = 0;
    addToHistory();
  };
}
