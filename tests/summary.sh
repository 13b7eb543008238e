# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Counts the results in ctest's logs. ctest itself counts a skipped test as passed.

passed=0 failed=0 skipped=() first_failure=

# count_results LOG CTEST_EXIT_CODE
count_results() {
    local result='^ *[0-9]+/[0-9]+ Test +#[0-9]+: ' total good names bad
    total=$(grep -acE "$result" "$1" || true)
    good=$(grep -acE "$result.* Passed +[0-9.]+ sec$" "$1" || true)
    mapfile -t names < <(sed -nE 's/^\s+[0-9]+ - (.*) \((Skipped|Disabled)\).*/\1/p' "$1")
    bad=$((total - good - ${#names[@]}))
    # ctest itself failed, for example because no test matched.
    [[ $2 -ne 0 && $bad -eq 0 ]] && bad=1
    passed=$((passed + good))
    failed=$((failed + bad))
    skipped+=("${names[@]}")
    [[ -n $first_failure ]] || first_failure=$(grep -a -m 1 -A 7 ': Failure$' "$1" | cut -c 1-300 || true)
}

# print_summary FAIL_ON_SKIP: prints the counts, and fails if the run did.
print_summary() {
    echo
    if [[ ${#skipped[@]} -gt 0 ]]; then
        printf 'Skipped: %s\n' "${skipped[@]}"
        if [[ $1 -eq 1 ]]; then
            echo 'With --no-skips, a skipped test fails the run. To see the reason, add -V -R NAME.'
        else
            echo 'tests/run --no-skips installs the programs that these tests need.'
        fi
    fi
    # Its own output is thousands of lines earlier.
    [[ -z $first_failure ]] || printf 'First failure:\n%s\n\n' "$first_failure"
    echo "$passed passed, $failed failed, ${#skipped[@]} skipped"
    [[ $failed -eq 0 && ($1 -eq 0 || ${#skipped[@]} -eq 0) ]]
}
