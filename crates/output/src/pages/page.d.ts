// The data of a table page, as `sheets.rs`, `entries.rs` and `panels.rs` write it, and what the
// scripts make of it. This file is only read by the type checker.

interface PageData {
  profiles: { entries: Entry[]; panels?: Panels }[];
  sheets?: SheetData[];
}

interface Entry {
  name: string;
  machine?: number;
  version?: number;
  image?: string;
  region?: string;
  classification?: string;
  architectures?: string[];
  isUnusable?: boolean;
}

interface SheetData {
  profile: number;
  layouts: (Layout | null)[];
  regions: { name: string; layout: number; caption?: string }[];
  region?: string;
}

interface Layout {
  rows: number[][];
  columns: number[][];
  unoffered: number[];
  scope?: number;
}

interface Panels {
  scopes: { groups: (number | null)[]; documents: (number | null)[][] }[];
  lifecycles: string[];
  artifacts: (string | number)[][][];
  outcomes: number[][];
  regionSets: { label: string; names: string[] }[];
  notes: string[];
  texts: (string | [text: string, classes: string])[];
  lines: number[][];
  blocks: ({ p: [indent: number, texts: number[]] } | { t: number[] })[];
  documents: number[][];
}

/** The pairs of a cell. `region` is empty for all regions. */
interface PanelSubject {
  panels: Panels;
  scope: number;
  region: string;
  machines: Entry[];
  versions: Entry[];
}

/** A row or column of the original table, with all or some of its entries. */
interface Line {
  index: number;
  entries: Entry[];
  isPartial?: boolean;
}

/** A table, with the original elements from which it is redrawn. */
interface Grid {
  table: HTMLTableElement;
  box: HTMLElement;
  caption: string;
  body: HTMLTableRowElement[];
  head: HTMLTableSectionElement;
  totals: HTMLTableCellElement[];
  /** The number of columns before the first cell. */
  sides: number;
  rows: Line[];
  columns: Line[];
  unoffered: Entry[];
  scope: number | undefined;
  shownRows: Line[];
  shownColumns: Line[];
  /** Identifies what was drawn last. */
  drawn: string;
}

interface Sheet extends SheetData {
  section: HTMLElement;
  note: HTMLElement;
  /** By layout, once it has been shown. */
  views: { element: HTMLElement; grid?: Grid }[];
  current: number;
}
