<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="cpcap" tests="9" failures="7" errors="0">
  <testsuite name="a%,:ü.yaml" tests="6" failures="6" errors="0" skipped="0">
    <testcase name="cloudprofile/duplicate-version at 13:16" classname="a%,:ü.yaml">
      <failure type="error" message="Kubernetes version `1.36.0` is listed twice, but versions must be unique">a%,:ü.yaml:13:16: error[cloudprofile/duplicate-version] spec.kubernetes.versions[1].version: Kubernetes version `1.36.0` is listed twice, but versions must be unique
help: keep the entry with the intended classification and dates, and remove the other</failure>
    </testcase>
    <testcase name="capability/malformed-definition at 17:11" classname="a%,:ü.yaml">
      <failure type="error" message="capability name `50%: a,b\u{d}&#10;::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'&quot;\u{1b}[31m\u{202e}` contains `%`, but may contain only letters, digits, `-`, `_` and `.`">a%,:ü.yaml:17:11: error[capability/malformed-definition] spec.machineCapabilities: capability name `50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}` contains `%`, but may contain only letters, digits, `-`, `_` and `.`
help: use 1 to 63 letters, digits, `-`, `_` and `.`, beginning and ending with a letter or digit</failure>
    </testcase>
    <testcase name="capability/malformed-definition at 18:14" classname="a%,:ü.yaml">
      <failure type="error" message="value `&#9;%0A` of capability `50%: a,b\u{d}&#10;::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'&quot;\u{1b}[31m\u{202e}` contains `\t`, but may contain only letters, digits, `-`, `_` and `.`">a%,:ü.yaml:18:14: error[capability/malformed-definition] spec.machineCapabilities.50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}[0]: value `	%0A` of capability `50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}` contains `\t`, but may contain only letters, digits, `-`, `_` and `.`
help: use 1 to 63 letters, digits, `-`, `_` and `.`, beginning and ending with a letter or digit</failure>
    </testcase>
    <testcase name="capability/malformed-definition at 18:23" classname="a%,:ü.yaml">
      <failure type="error" message="value `{0} [x](1)` of capability `50%: a,b\u{d}&#10;::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'&quot;\u{1b}[31m\u{202e}` contains `{`, but may contain only letters, digits, `-`, `_` and `.`">a%,:ü.yaml:18:23: error[capability/malformed-definition] spec.machineCapabilities.50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}[1]: value `{0} [x](1)` of capability `50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}` contains `{`, but may contain only letters, digits, `-`, `_` and `.`
help: use 1 to 63 letters, digits, `-`, `_` and `.`, beginning and ending with a letter or digit</failure>
    </testcase>
    <testcase name="capability/unregistered-value at 25:65" classname="a%,:ü.yaml">
      <failure type="error" message="Unsupported value: %0a: capability `50%: a,b\u{d}&#10;::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'&quot;\u{1b}[31m\u{202e}` does not define this value">a%,:ü.yaml:25:65: error[capability/unregistered-value] spec.machineImages[0].versions[0].capabilityFlavors[0].50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}[0]: Unsupported value: %0a: capability `50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}` does not define this value
help: did you mean `	%0A`? the values of `50%: a,b\u{d}
::error::ü😀 ]]&gt; &lt;b&gt;&amp;amp;'"\u{1b}[31m\u{202e}` are `	%0A` and `{0} [x](1)`. To use another value, add it to `spec.machineCapabilities`</failure>
    </testcase>
    <testcase name="schema/unknown-field at 31:5" classname="a%,:ü.yaml">
      <failure type="error" message="an entry of `machineTypes` has no field `größe`">a%,:ü.yaml:31:5: error[schema/unknown-field] spec.machineTypes[0].größe: an entry of `machineTypes` has no field `größe`
help: valid fields here: `cpu`, `gpu`, `memory`, `name`, `storage`, `usable`, `architecture`, `capabilities` and `machineControllerManager`</failure>
    </testcase>
  </testsuite>
  <testsuite name="broken.yaml" tests="1" failures="1" errors="0" skipped="0">
    <testcase name="yaml/syntax-error at 2:5" classname="broken.yaml">
      <failure type="error" message="unexpected `: ` where no key is allowed; cpcap read the document only up to here">broken.yaml:2:5: error[yaml/syntax-error] unexpected `: ` where no key is allowed; cpcap read the document only up to here
help: quote values that contain `: `, or align the line with its sibling keys</failure>
    </testcase>
  </testsuite>
  <testsuite name="none.yaml" tests="1" failures="0" errors="0" skipped="0">
    <testcase name="no findings" classname="none.yaml"/>
  </testsuite>
  <testsuite name="valid.yaml" tests="1" failures="0" errors="0" skipped="0">
    <testcase name="design/redundant-all-values at 25:9" classname="valid.yaml">
      <system-out>valid.yaml:25:9: note[design/redundant-all-values] spec.machineImages[0].versions[0].capabilityFlavors[0].storageAccess: a flavor of image `local` lists all values of `storageAccess`, which is the same as omitting it. The list wastes 32 bytes
help: omit the capability here and in `providerConfig`. The flavor will then also support any value that you add to the definition later</system-out>
    </testcase>
  </testsuite>
</testsuites>
