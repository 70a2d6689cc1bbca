import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import { Button, ChangeDialog, Notice, TextWithCode } from "../../components/index.ts";

/** Says why the registry refuses all changes, if it does. */
export function ReadOnlyBanner() {
  const { data } = useQuery("schemas.registry", {});
  const [isTakingOver, setTakingOver] = useState(false);
  if (!data?.readOnlyReason) return null;
  const action = data.hasOtherWriter && (
    <Button small onClick={() => setTakingOver(true)}>
      Take over
    </Button>
  );
  return (
    <>
      <Notice tone="warning" action={action}>
        <TextWithCode text={data.readOnlyReason} />
      </Notice>
      {isTakingOver && (
        <ChangeDialog
          title="Take over the registry"
          action="Take over"
          endpoint="schemas.takeOver"
          input={{}}
          command={cli("schema take-over", [], { yes: true })}
          warning="Stop the other registry first. If both write, two schemas can get the same id."
          success="The registry accepts changes again."
          onClose={() => setTakingOver(false)}
        />
      )}
    </>
  );
}
