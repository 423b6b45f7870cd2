"""The results as a Markdown table, with totals."""
import json


def render(rows, faults):
    lines = ['| fault | network | root causes | diagnosis | confidence | applied | healed by that | quiet after |', '|---' * 8 + '|']
    played = {name: row for name, row in sorted(rows.items()) if 'skipped' not in row}
    for name, row in played.items():
        cells = [name, row['network'], ' '.join(row['roots']) or '-', row['diagnosis'], row.get('confidence') or '-',
                 row['applied'] or '-', {True: 'yes', False: 'no', None: '-'}[row['healed']], quiet(row)]
        lines.append('| ' + ' | '.join(cells) + ' |')
    broken = [row for name, row in played.items() if 'no-fault' not in faults[name].requires]
    of_api = [row for name, row in played.items() if 'no-fault' not in faults[name].requires and faults[name].cure == 'api']
    by_fix = lambda row: row['healed'] and all(it.startswith('fix') for it in row['applied'].split(', '))
    lines += ['', f"- The first root cause is right: {share(played.values(), lambda row: row['diagnosis'] == 'right')}",
              f"- Healed by following the screen: {share(broken, lambda row: row['healed'])}; "
              f"without those that took `advice`: {share(broken, lambda row: row['healed'] and 'advice' not in row['applied'])}",
              f"- Healed by `fix` alone, of the faults whose cure is a change through the API or Ceph: {share(of_api, by_fix)}",
              f"- Quiet afterwards: {share(played.values(), lambda row: row.get('quiet_after') is not None)}"]
    if played and all(row.get('diagnose_only') for row in played.values()):
        lines = [line for line in lines if not line.startswith('- Healed')]
    lines += [f"Skipped {name}: {row['skipped']}." for name, row in sorted(rows.items()) if 'skipped' in row]
    return '\n'.join(lines)


def share(rows, holds):
    count = sum(1 for row in rows if holds(row))
    return f'{count} of {len(rows)}' + (f' ({count / len(rows):.0%})' if rows else '')


def tested(rows):
    """The remedies that healed a fault with a single root cause, where the cause and all versions are known."""
    is_proof = lambda row: row.get('healed') and 'advice' not in row['applied'] and row['diagnosis'] == 'right' and len(row['roots']) == 1
    remedies = [row['tested'] for _, row in sorted(rows.items()) if is_proof(row) and 'tested' in row and all(row['tested'].values())]
    return '[\n' + ',\n'.join(sorted({'  ' + json.dumps(remedy) for remedy in remedies})) + '\n]'


def quiet(row):
    if 'left' in row:
        return f"did not recover: {row['left']}"
    alarms = f" ({', '.join(row['alarms'])})" if row['alarms'] else ''
    return ('never' if row['quiet_after'] is None else f"{row['quiet_after']} s") + alarms
