/** Summarizes figures and formats them as Markdown. */

export function tableHead(cells: readonly string[]): string {
  return `\n${tableRow(cells)}\n|${'---|'.repeat(cells.length)}`;
}

export function tableRow(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`;
}

export function rounded(value: number, digits = 3): string {
  return value.toLocaleString('en', { maximumSignificantDigits: digits });
}

export function quantile(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length * share)] as number;
}
