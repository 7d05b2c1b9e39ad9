/** The API reference: TypeDoc's pages, and lists of their names for the search of the manual. */
import { join, posix } from 'node:path';
import { Application, type Context, Converter, type DeclarationReflection, KindRouter, type Reflection, type Router } from 'typedoc';
import { exportedNames } from '../exported-names.ts';
import { publicEntries, ROOT } from '../workspace.mjs';
import { PLAYGROUND_ROUTE, TYPEDOC_ROUTE } from './paths.ts';

/**
 * Writes TypeDoc's pages into a folder. Returns a Markdown page for each entry of the package, by
 * its path, or undefined if TypeDoc has printed a warning or an error.
 */
export async function writeApiReference({ folder, base }: { folder: string; base: string }): Promise<Map<string, string> | undefined> {
  const application = await Application.bootstrapWithPlugins({
    name: 'Quorate API',
    entryPoints: publicEntries.map(({ source }) => source),
    tsconfig: join(ROOT, 'tsconfig.json'),
    // `npm run typecheck` checks the types, with the settings of each package.
    skipErrorChecking: true,
    readme: 'none',
    exclude: ['**/node_modules/**', '**/dist/**'],
    excludeInternal: true,
    disableSources: true,
    githubPages: false,
    favicon: join(import.meta.dirname, 'theme/icon.svg'),
    navigationLinks: { Manual: base, Playground: posix.join(base, PLAYGROUND_ROUTE) },
  });
  application.converter.on(Converter.EVENT_RESOLVE_BEGIN, presentEntries);
  const project = await application.convert();
  if (project === undefined) return undefined;
  application.validate(project);
  await application.generateDocs(project, folder);
  if (application.logger.hasErrors() || application.logger.hasWarnings()) return undefined;

  const router = new KindRouter(application);
  router.buildPages(project);
  return new Map(project.children?.map((entry) => [`api/${entry.name.replaceAll('/', '-')}.md`, listOfNames(entry, router)]));
}

/** Names each entry as users import it, and removes its deprecated names. */
function presentEntries({ project }: Context): void {
  for (const entry of project.children ?? []) {
    const name = entry.name.replace('/src', '');
    const deprecated = new Set(exportedNames(`${name}/src/deprecated.ts`).map((each) => each.name));
    for (const child of entry.children?.filter((each) => deprecated.has(each.name)) ?? []) project.removeReflection(child);
    entry.name = name === 'quorate' ? name : `quorate/${name}`;
  }
}

function listOfNames(entry: DeclarationReflection, router: Router): string {
  const link = (target: Reflection, text = target.name): string => `[${text}](${TYPEDOC_ROUTE}${router.getFullUrl(target)})`;
  const links = (targets: readonly Reflection[]): string => targets.map((target) => link(target)).join(', ');
  const exported = entry.children?.toSorted((a, b) => a.name.localeCompare(b.name, 'en')) ?? [];
  const paragraphs = [`# API of ${entry.name}`];
  for (const declaration of exported.filter((each): boolean => !each.isReference())) {
    const members = declaration.children?.filter(({ flags }) => !flags.isInherited) ?? [];
    paragraphs.push(`## ${declaration.name}`, `${summaryOf(declaration)} ${link(declaration, 'Details')}`);
    if (members.length > 0) paragraphs.push(links(members));
  }
  const passedOn = exported.filter((each) => each.isReference());
  if (passedOn.length > 0) paragraphs.push('## From other entries', links(passedOn));
  return `${paragraphs.join('\n\n')}\n`;
}

function summaryOf({ comment, signatures }: DeclarationReflection): string {
  const parts = (comment ?? signatures?.[0]?.comment)?.getShortSummary(true) ?? [];
  return parts.map(({ text }) => text).join('');
}
